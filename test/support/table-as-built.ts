/** A Vite plugin that gives the tests cli-table3 as the build bundles it: with a much faster way to measure cells. */
import { join } from "node:path";
import { build } from "esbuild";
import type { Plugin } from "vitest/config";

const resolvedId = "\0cli-table3";

export const tableAsBuiltPlugin: Plugin = {
  name: "table-as-built",
  enforce: "pre",
  resolveId: (id) => (id === "cli-table3" ? resolvedId : undefined),
  async load(id) {
    if (id !== resolvedId) return undefined;
    const { outputFiles } = await build({
      absWorkingDir: join(import.meta.dirname, "../.."),
      entryPoints: ["cli-table3"],
      bundle: true,
      format: "esm",
      write: false,
      alias: {
        "string-width": "./src/build/stub-string-width-package.cjs",
        "@colors/colors/safe": "./src/build/stub-colors-package.cjs",
      },
    });
    return outputFiles[0]?.text;
  },
};
