import { join } from "node:path";
import { build } from "esbuild";

/** Node.js 20 cannot import TypeScript, so this bundles the module `contents` in memory. */
export async function importTypeScript(contents, resolveDir) {
  const { outputFiles } = await build({
    stdin: { contents, resolveDir },
    bundle: true,
    platform: "node",
    format: "esm",
    // The yaml package's build for Node.js calls `require`, which an ES module lacks.
    alias: { yaml: join(import.meta.dirname, "../../../node_modules/yaml/browser/index.js") },
    write: false,
  });
  return import(`data:text/javascript;base64,${Buffer.from(outputFiles[0].contents).toString("base64")}`);
}
