// Generates traditional Chinese from the simplified messages, at build and test time. To get a converted module, write
// `import … from "./zh-CN/index.ts" with { script: "traditional" }`.
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import OpenCC from "opencc-js/cn2t";
import { parse } from "yaml";

const { ConverterFactory, Locale } = OpenCC;
const terms = Object.entries(parse(readFileSync(new URL("../locales/zh-TW.yaml", import.meta.url), "utf8")));

/**
 * Returns a private-use character as a placeholder for a glossary term. The placeholder keeps OpenCC from changing the
 * term during conversion to traditional Chinese.
 */
const mark = (at) => String.fromCharCode(0xe000 + at);
const convert = ConverterFactory(
  [terms.map(([simplified], at) => [simplified, mark(at)])],
  ...Locale.from.cn,
  ...Locale.to.twp,
  [[...terms.map(([, traditional], at) => [mark(at), traditional]), ["臺", "台"]]],
);

/** The glossary terms that stay in Latin letters. They need a space between them and Chinese characters. */
const latin = terms.flatMap(([, traditional]) => /^[a-z]+/i.exec(traditional) ?? []).join("|");
const unspaced = new RegExp(`(?<=\\p{Script=Han})(?=(?:${latin})\\b)|(?<=\\b(?:${latin}))(?=\\p{Script=Han})`, "gu");

/** Converts simplified Chinese to traditional characters and Taiwanese vocabulary. */
export function traditional(text) {
  return convert(text).replace(unspaced, " ");
}

/**
 * Matches the path of a module of simplified Chinese messages: a file in a `zh-CN` folder, or one named `*.zh-CN.ts`.
 */
export const isSimplified = /[\\/](?:zh-CN[\\/][\w-]+|[\w-]+\.zh-CN)\.ts$/;

/**
 * Converts the source code of a message module to traditional Chinese. Its imports of simplified Chinese modules are
 * rewritten to request their traditional versions too.
 *
 * @param path the module's path, for resolving its relative imports
 */
export function traditionalModule(source, path) {
  return traditional(source).replace(/(?<=from ")([^"]*)"(?=;)/g, (whole, name) =>
    isSimplified.test(join(dirname(path), name)) ? `${whole} with { script: "traditional" }` : whole,
  );
}

/**
 * An import path with this suffix gets the module in traditional Chinese. Vitest and esbuild's entry points use the
 * suffix, because they do not support import attributes.
 */
const suffix = "?traditional";

/** The esbuild plugin that converts zh-CN modules imported as traditional. */
export const esbuildPlugin = {
  name: "traditional",
  setup({ onLoad }) {
    onLoad({ filter: isSimplified }, (module) => {
      const isTraditional = module.with.script === "traditional" || module.suffix === suffix;
      return isTraditional
        ? { contents: traditionalModule(readFileSync(module.path, "utf8"), module.path), loader: "ts" }
        : undefined;
    });
  },
};

/** The Vitest plugin that converts zh-CN modules imported as traditional. */
export const vitePlugin = {
  name: "traditional",
  enforce: "pre",
  load(id) {
    if (!id.endsWith(suffix)) return undefined;
    const path = id.slice(0, -suffix.length);
    return traditionalModule(readFileSync(path, "utf8"), path);
  },
  transform: (code) => code.replace(/(?<=from "[^"]*\.ts)" with \{ script: "traditional" \}(?=;$)/gm, `${suffix}"`),
};
