// Bundles the scripts and stylesheet of the interactive HTML page, and provides them as strings in a virtual module.
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { esbuildPlugin as builtinsPlugin } from "./embed-builtin-scenarios.mjs";
import { esbuildPlugin as traditionalPlugin } from "./generate-traditional-chinese.mjs";
import { licencesOf } from "./licences.mjs";

const moduleName = "virtual:page";
const folder = fileURLToPath(new URL("../teaching/page/", import.meta.url));

let cachedBuilds;

/** Returns esbuild's results for the player, the engine and the style. They are cached. */
export function bundlePage() {
  cachedBuilds ??= Promise.all(["entry.tsx", "engine.ts", "page.css"].map(bundleFile));
  return cachedBuilds;
}

async function moduleSource() {
  const builds = await bundlePage();
  const [code, engine, style] = builds.map(({ outputFiles }) => outputFiles[0].text.trim());
  // The player carries the engine's licences too, because the engine is compressed and nobody could read them there.
  const player = `/*! This page includes these libraries:\n\n${licencesOf(builds).replaceAll("*/", "* /")}*/\n${code}`;
  return `export const player = ${JSON.stringify(player)}, engine = ${JSON.stringify(engine)}, style = ${JSON.stringify(style)};`;
}

function bundleFile(file) {
  return build({
    entryPoints: [folder + file],
    bundle: true,
    minify: true,
    platform: "browser",
    format: "iife",
    target: "es2022",
    charset: "utf8",
    legalComments: "none",
    metafile: true,
    write: false,
    tsconfig: `${folder}tsconfig.json`,
    plugins: [builtinsPlugin, traditionalPlugin],
  });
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
