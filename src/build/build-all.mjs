// Builds the program and the library. The first run of the program writes its V8 code caches.
import { rmSync, writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { build } from "esbuild";
import { buildProgram } from "./bundle-cli.mjs";
import { bundlePage, esbuildPlugin as pagePlugin } from "./bundle-html-page.mjs";
import { beginBuild } from "./checkout.mjs";
import { esbuildPlugin as builtinsPlugin } from "./embed-builtin-scenarios.mjs";
import { copySchemas, esbuildPlugin as schemasPlugin } from "./embed-json-schemas.mjs";
import { esbuildPlugin as traditionalPlugin } from "./generate-traditional-chinese.mjs";
import { licencesOf } from "./licences.mjs";

const { values } = parseArgs({ options: { "readable-names": { type: "boolean" } } });
const hasReadableNames = values["readable-names"] === true;

const common = {
  bundle: true,
  target: "node20",
  legalComments: "none",
  metafile: true,
  plugins: [builtinsPlugin, pagePlugin, schemasPlugin, traditionalPlugin],
  alias: {
    "string-width": "./src/build/stub-string-width-package.cjs",
    "fast-string-width": "./src/build/stub-string-width-package.cjs",
  },
};

const writeStamp = beginBuild(".", "bundles");
// Delete the previous build, so that no outdated V8 code caches or library files remain.
for (const folder of ["dist/cli", "dist/lib"]) rmSync(folder, { recursive: true, force: true });

const [program, library] = await Promise.all([
  buildProgram(common, { hasReadableNames }),
  // The library is meant to run in browsers too, so it must not import Node.js modules. It is not minified, to keep
  // stack traces readable.
  build({
    ...common,
    platform: "browser",
    format: "esm",
    splitting: true,
    entryPoints: ["src/index.ts"],
    outdir: "dist",
    chunkNames: "lib/[name]-[hash]",
    // Replace @colors/colors with an empty module. Only cli-table3 imports it, for a feature that zk-elect does not
    // use.
    alias: { ...common.alias, "@colors/colors/safe": "./src/build/stub-colors-package.cjs" },
  }),
]);
const page = await bundlePage();
// Record which source files are in each bundle, for the tests in test/build.
const inputsOf = ({ metafile }) => Object.keys(metafile.inputs);
const contents = { ...program.contents, library: inputsOf(library), page: page.flatMap(inputsOf) };
writeFileSync("dist/.contents.json", JSON.stringify(contents));
writeFileSync("dist/THIRD_PARTY_LICENSES.txt", licencesOf([program, library, ...page]));
copySchemas();
// Without a stamp, `npm test` and `npm pack` build the usual program again.
if (!hasReadableNames) writeStamp();
