// Builds the program and the library. The first run of the program writes its V8 code caches.
import { rmSync, writeFileSync } from "node:fs";
import { build, type OutputChunk } from "rolldown";
import { buildProgram } from "./bundle-cli.ts";
import { bundlePageScripts } from "./bundle-html-page.ts";
import { findPackages, formatCycloneDx, formatLicences } from "./bundled-packages.ts";
import { commonOptions, listSources, oldestBrowsers } from "./bundler.ts";
import { beginBuild } from "./checkout.ts";
import { sourcePlugins } from "./source-plugins.ts";

/** The library must run in browsers too. It is not minified, to keep stack traces readable. */
async function buildLibrary(): Promise<OutputChunk[]> {
  const { output } = await build({
    ...commonOptions,
    input: "src/index.ts",
    platform: "browser",
    transform: { target: oldestBrowsers },
    plugins: sourcePlugins,
    // The annotations that remain tell the bundlers of users which code they may drop.
    output: { dir: "dist", chunkFileNames: "lib/[name]-[hash].js", comments: { legal: false, jsdoc: false } },
  });
  return output.filter((file) => file.type === "chunk");
}

const writeStamp = beginBuild(".", "bundles");
// Delete the previous build, so that no outdated V8 code caches or library files remain.
for (const folder of ["dist/cli", "dist/lib"]) rmSync(folder, { recursive: true, force: true });

const minify = !process.argv.includes("--keep-names");
const [program, library, page] = await Promise.all([buildProgram({ minify }), buildLibrary(), bundlePageScripts()]);
// Record which source files are in each bundle, for the tests in test/build.
const contents = {
  ...Object.fromEntries(program.map((chunk) => [`dist/cli/${chunk.fileName}`, listSources(chunk)])),
  library: library.flatMap(listSources),
  page: page.flatMap(listSources),
};
writeFileSync("dist/.contents.json", JSON.stringify(contents));
const packages = findPackages(Object.values(contents).flat());
writeFileSync("dist/THIRD_PARTY_LICENSES.txt", formatLicences(packages));
writeFileSync("dist/bom.cdx.json", formatCycloneDx(packages));
writeStamp();
