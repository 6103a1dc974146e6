// Bundles the scripts and stylesheet of the interactive HTML page, and provides them as strings in a virtual module.
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { browserslistToTargets, bundle } from "lightningcss";
import { build, type OutputChunk } from "rolldown";
import { findPackages, formatLicences } from "./bundled-packages.ts";
import { listSources, oldestBrowsers, root, virtualModule } from "./bundler.ts";
import { scenariosPlugin } from "./embed-fixtures.ts";
import { traditionalPlugin } from "./generate-traditional-chinese.ts";

const folder = join(root, "src/teaching/page");

/** Browserslist writes "safari18.4" as "safari 18.4". */
const targets = browserslistToTargets(oldestBrowsers.map((browser) => browser.replace(/(?=\d)/, " ")));

async function bundleScript(file: string): Promise<OutputChunk> {
  const { output } = await build({
    input: join(folder, file),
    tsconfig: join(folder, "tsconfig.json"),
    platform: "browser",
    transform: { target: oldestBrowsers },
    plugins: [scenariosPlugin, traditionalPlugin],
    write: false,
    output: { format: "iife", minify: true, comments: false },
  });
  return output[0];
}

let cachedScripts: Promise<[player: OutputChunk, engine: OutputChunk]> | undefined;

export function bundlePageScripts() {
  cachedScripts ??= Promise.all([bundleScript("entry.tsx"), bundleScript("engine.ts")]);
  return cachedScripts;
}

export const pagePlugin = virtualModule("virtual:page", async () => {
  const [player, engine] = await bundlePageScripts();
  // The player carries the engine's licences too, because the engine is compressed and nobody could read them there.
  const licences = formatLicences(findPackages([player, engine].flatMap(listSources))).replaceAll("*/", "* /");
  const texts = {
    player: `/*! This page includes these libraries:\n\n${licences}*/\n${player.code}`,
    engine: gzipSync(engine.code, { level: 9 }).toString("base64"),
    style: bundle({ filename: join(folder, "page.css"), minify: true, targets }).code.toString(),
  };
  return `export const { player, engine, style } = ${JSON.stringify(texts)};`;
});
