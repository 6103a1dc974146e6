// Generates traditional Chinese from the simplified messages, at build and test time. To get a converted module, write
// `import … from "./zh-CN/index.ts" with { script: "traditional" }`.
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import OpenCC from "opencc-js/cn2t";
import { parse } from "yaml";

const { ConverterFactory, Locale } = OpenCC;
const terms = Object.entries(parse(readFileSync(new URL("../locales/zh-TW.yaml", import.meta.url), "utf8")));

/**
 * Returns a placeholder character for a term in zh-TW.yaml. The placeholder stops the OpenCC converter from translating
 * that term.
 */
const placeholderFor = (at) => String.fromCharCode(0xe000 + at);
const convert = ConverterFactory(
  [terms.map(([simplified], at) => [simplified, placeholderFor(at)])],
  ...Locale.from.cn,
  ...Locale.to.twp,
  [[...terms.map(([, traditional], at) => [placeholderFor(at), traditional]), ["臺", "台"]]],
);

/**
 * The English words used in traditional Chinese text, such as "session". They need a space next to a Chinese character.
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
 * An import path with this suffix loads the module in traditional Chinese. It is for Vitest and for esbuild's entry
 * points, which do not support import attributes (`with`).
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
