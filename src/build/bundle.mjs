// Makes dist/: the program as one file, with what few commands need beside it; the library as an ES module.
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import load from "../../bin/load.cjs";
import { esbuildPlugin as builtinsPlugin } from "./builtins.mjs";
import { entryPoints as languages, leftOut, loadedFrom } from "./languages.mjs";
import { esbuildPlugin as pagePlugin } from "./page.mjs";
import { esbuildPlugin as schemasPlugin } from "./schemas.mjs";
import { esbuildPlugin as traditionalPlugin } from "./traditional.mjs";

const { quick } = load;

const common = {
  bundle: true,
  platform: "node",
  target: "node20",
  minify: true,
  legalComments: "none",
  metafile: true,
  plugins: [builtinsPlugin, pagePlugin, schemasPlugin, traditionalPlugin],
};

// The program is CommonJS: node loads one such file in a third of the time that it takes to set up ES modules.
const programFiles = {
  ...common,
  format: "cjs",
  outExtension: { ".js": ".cjs" },
  outdir: "dist/cli",
  // A script that is run from a code cache can require, but not import.
  supported: { "dynamic-import": false },
};

/** The protocols that the registry loads only when they are asked for. */
const protocols = [
  ...readFileSync("src/app/protocols/registry.ts", "utf8").matchAll(/import\("\.\.\/\.\.\/protocols\/([\w-]+)\//g),
].map(([, name]) => name);

/** What is imported only when it is needed: a bundle of its own, out of the way of every other command. */
const lazy = {
  "page-files": "src/app/run/page-files.ts",
  "yaml-parser": "src/parsers/yaml-parser.ts",
  "to-json-schema": "@valibot/to-json-schema",
  ...Object.fromEntries(protocols.map((name) => [`protocols/${name}`, `src/protocols/${name}/index.ts`])),
};
const lazyPlugin = {
  name: "lazy",
  setup({ onResolve }) {
    onResolve({ filter: /^node:child_process$/ }, ({ importer }) =>
      importer.includes("commander")
        ? { path: fileURLToPath(new URL("no-child-process.cjs", import.meta.url)) }
        : undefined,
    );
    onResolve({ filter: /(page-files\.ts|yaml-parser\.ts|to-json-schema|\/index\.ts)$/ }, ({ path, kind }) => {
      const name = Object.keys(lazy).find((known) => path.includes(known));
      return kind === "dynamic-import" && name ? { path: `./${name}.cjs`, external: true } : undefined;
    });
  },
};

/** The packages whose code went into a bundle, by folder. */
function bundled({ inputs }) {
  return Object.keys(inputs).flatMap((file) => /^(node_modules\/(?:@[^/]+\/)?[^/]+)\//.exec(file)?.[1] ?? []);
}

/** The licences of bundled code, which ask to go with every copy of it. */
function licences(folders) {
  return [...new Set(folders)].sort().map((folder) => {
    const { name, version, license } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
    const file = readdirSync(folder).find((entry) => /^licen[cs]e/i.test(entry));
    const text = file ? readFileSync(join(folder, file), "utf8").trim() : `Licence: ${license}`;
    return `${name} ${version}\n\n${text}\n`;
  });
}

// A code cache belongs to the program that is replaced now, and names of the library's parts change with what is in them.
for (const folder of ["dist/cli", "dist/lib"]) rmSync(folder, { recursive: true, force: true });

/** All of the program in one file, which node reads faster than several. */
const program = (name, plugins) =>
  build({
    ...programFiles,
    entryPoints: { [name]: "src/cli/entry.ts" },
    plugins: [...common.plugins, ...plugins, lazyPlugin, loadedFrom("")],
    // What bin/load.cjs compiles is the function that is called for a CommonJS module.
    banner: { js: "(function (exports, require, module, __filename, __dirname) {" },
    footer: { js: "})" },
    alias: {
      "string-width": "./src/build/string-width.cjs",
      "fast-string-width": "./src/build/string-width.cjs",
      "#supports-color": "./src/build/no-supports-color.mjs",
    },
  });

/** Without the commands that `bin/load.cjs` does not ask this one for. */
const fewCommands = {
  name: "few-commands",
  setup({ onResolve }) {
    onResolve({ filter: /^\.\/commands\/[\w-]+\.ts$/ }, ({ path, importer, kind }) => {
      const isOther =
        kind === "dynamic-import" && /cli\/main\.ts$/.test(importer) && !quick.includes(basename(path, ".ts"));
      return isOther ? { path: "./entry.cjs", external: true } : undefined;
    });
  },
};

const built = await Promise.all([
  program("entry", []),
  program("quick", [fewCommands]),
  build({ ...programFiles, entryPoints: lazy, plugins: [...common.plugins, loadedFrom("protocols")] }),
  build({ ...programFiles, entryPoints: languages, plugins: [...common.plugins, leftOut] }),
  // Nothing of Node.js is in it: it runs in a browser, too.
  build({
    ...common,
    platform: "browser",
    format: "esm",
    minify: false, // Whoever imports it sees its names, in errors too.
    splitting: true,
    entryPoints: ["src/index.ts"],
    outdir: "dist",
    chunkNames: "lib/[name]-[hash]",
    alias: {
      "string-width": "./src/build/string-width.cjs",
      "fast-string-width": "./src/build/string-width.cjs",
      // cli-table3 colours cells with it where it is asked to, which it is not.
      "@colors/colors/safe": "./src/build/no-colors.cjs",
    },
  }),
]);
// esbuild leaves the letters of regular expressions as they are; a single one would make V8 keep two bytes a character.
const escaped = (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
for (const file of ["dist/cli/entry.cjs", "dist/cli/quick.cjs"]) {
  writeFileSync(file, readFileSync(file, "utf8").replace(/[^\0-\x7f]/g, escaped));
}
// For test/build/bundles.test.ts: the source files that have code in each bundle.
const contents = built
  .flatMap(({ metafile }) => Object.entries(metafile.outputs))
  .map(([bundle, { inputs }]) => [bundle, Object.keys(inputs).filter((file) => inputs[file].bytesInOutput > 0)]);
writeFileSync("dist/.contents.json", JSON.stringify(Object.fromEntries(contents)));
const texts = licences(built.flatMap(({ metafile }) => bundled(metafile)));
writeFileSync("dist/THIRD_PARTY_LICENSES.txt", texts.join(`\n${"-".repeat(80)}\n\n`));
// The commands that most users type first, for each file of the program; what they have in common is in its cache once.
const recording = "fixtures/logs/leader-crash";
for (const commands of [
  ["simulate five-server-restart", "explain five-server-restart"],
  [`trace ${recording} --list`, `diagnose ${recording}`],
]) {
  execFileSync(process.execPath, ["src/build/code-cache.cjs", ...commands], { stdio: "ignore" });
}
