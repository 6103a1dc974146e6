// Bundles the scripts and stylesheet of the interactive HTML page, and provides them as strings in a virtual module.
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { esbuildPlugin as builtinsPlugin } from "./embed-builtin-scenarios.mjs";
import { esbuildPlugin as traditionalPlugin } from "./generate-traditional-chinese.mjs";

/** The name under which `src/app/run/html-page-assets.ts` imports the bundled page files. */
const moduleName = "virtual:page";
const folder = fileURLToPath(new URL("../page/", import.meta.url));

let cachedSource;

/** Returns the source of a module that exports `player`, `engine` and `style`. The result is cached. */
function moduleSource() {
  cachedSource ??= Promise.all(["entry-point.tsx", "in-browser-simulator.ts", "page.css"].map(bundleFile)).then(
    ([player, engine, style]) =>
      `export const player = ${JSON.stringify(player)}, engine = ${JSON.stringify(engine)}, style = ${JSON.stringify(style)};`,
  );
  return cachedSource;
}

async function bundleFile(file) {
  const { outputFiles } = await build({
    entryPoints: [folder + file],
    bundle: true,
    minify: true,
    platform: "browser",
    format: "iife",
    target: "es2022",
    charset: "utf8",
    legalComments: "none",
    write: false,
    tsconfig: `${folder}tsconfig.json`,
    plugins: [builtinsPlugin, traditionalPlugin],
  });
  return outputFiles[0].text.trim();
}

export const esbuildPlugin = {
  name: moduleName,
  setup({ onResolve, onLoad }) {
    onResolve({ filter: new RegExp(`^${moduleName}$`) }, () => ({ path: moduleName, namespace: moduleName }));
    onLoad({ filter: /.*/, namespace: moduleName }, async () => ({ contents: await moduleSource(), loader: "js" }));
  },
};

export const vitePlugin = {
  name: moduleName,
  resolveId: (id) => (id === moduleName ? `\0${moduleName}` : undefined),
  load: (id) => (id === `\0${moduleName}` ? moduleSource() : undefined),
};
