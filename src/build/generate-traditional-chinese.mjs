// Generates traditional Chinese from the simplified messages, at build and test time. To get a converted module, write
// `import … from "./zh-CN/index.ts" with { script: "traditional" }`.
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import OpenCC from "opencc-js/cn2t";
import { parse } from "yaml";

const { ConverterFactory, Locale } = OpenCC;
const terms = Object.entries(parse(readFileSync(new URL("../locales/zh-TW.yaml", import.meta.url), "utf8")));

/**
 * Returns a private-use character that temporarily replaces a Chinese term.
 *
 * The OpenCC library converts simplified Chinese to traditional. For some terms, zh-TW.yaml has our own translation,
 * and the placeholder hides such a term from OpenCC.
 */
const placeholderFor = (at) => String.fromCharCode(0xe000 + at);
const convert = ConverterFactory(
  [terms.map(([simplified], at) => [simplified, placeholderFor(at)])],
  ...Locale.from.cn,
  ...Locale.to.twp,
  [[...terms.map(([, traditional], at) => [placeholderFor(at), traditional]), ["臺", "台"]]],
);

/**
 * Some terms are written in English in the traditional Chinese messages, such as "session". This pattern matches them,
 * so that a space can be put between them and Chinese characters.
 */
const englishTerms = terms.flatMap(([, traditional]) => /^[a-z]+/i.exec(traditional) ?? []).join("|");
const unspaced = new RegExp(
  `(?<=\\p{Script=Han})(?=(?:${englishTerms})\\b)|(?<=\\b(?:${englishTerms}))(?=\\p{Script=Han})`,
  "gu",
);

/** Converts simplified Chinese to traditional characters and Taiwanese vocabulary. */
export function traditional(text) {
  return convert(text).replace(unspaced, " ");
}

/**
 * Matches the path of a module of simplified Chinese messages: a file in a `zh-CN` folder, or one named `*.zh-CN.ts`.
 */
export const isSimplified = /[\\/](?:zh-CN[\\/][\w-]+|[\w-]+\.zh-CN)\.ts$/;

/**
 * Converts the source code of a message file to traditional Chinese. If the file imports other zh-CN files, those are
 * converted too.
 *
 * @param path the file's path, for resolving its relative imports
 */
export function traditionalModule(source, path) {
  return traditional(source).replace(/(?<=from ")([^"]*)"(?=;)/g, (whole, name) =>
    isSimplified.test(join(dirname(path), name)) ? `${whole} with { script: "traditional" }` : whole,
  );
}

/**
 * Add this suffix to an import path to get the module converted to traditional Chinese.
 *
 * Source files write `with { script: "traditional" }` instead. Vitest and esbuild's entry points do not support that
 * syntax, so they need the suffix.
 */
const suffix = "?traditional";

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

export const vitePlugin = {
  name: "traditional",
  enforce: "pre",
  load(id) {
    if (!id.endsWith(suffix)) return undefined;
    const path = id.slice(0, -suffix.length);
    return traditionalModule(readFileSync(path, "utf8"), path);
  },
  transform: (code) =>
    code.replace(/(?<=from "[^"]*\.ts)" with \{\s*script: "traditional",?\s*\}(?=;$)/gm, `${suffix}"`),
};
