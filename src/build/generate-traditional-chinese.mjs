// Generates traditional Chinese from the simplified messages, at build and test time. To get a converted module, write
// `import … from "./NAME.zh-CN.ts" with { script: "traditional" }`.
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import OpenCC from "opencc-js/cn2t";
import { parse } from "yaml";

const { ConverterFactory, Locale } = OpenCC;
const terms = Object.entries(parse(readFileSync(new URL("../core/messages/zh-TW.yaml", import.meta.url), "utf8")));

/** A private-use character, which hides a term of zh-TW.yaml from OpenCC. */
const placeholderFor = (at) => String.fromCharCode(0xe000 + at);
const convert = ConverterFactory(
  [terms.map(([simplified], at) => [simplified, placeholderFor(at)])],
  ...Locale.from.cn,
  ...Locale.to.twp,
  [[...terms.map(([, traditional], at) => [placeholderFor(at), traditional]), ["臺", "台"]]],
);

/** Some terms stay English in traditional Chinese, such as "session", and need a space next to Chinese characters. */
const englishTerms = terms.flatMap(([, traditional]) => /^[a-z]+/i.exec(traditional) ?? []).join("|");
const unspaced = new RegExp(
  `(?<=\\p{Script=Han})(?=(?:${englishTerms})\\b)|(?<=\\b(?:${englishTerms}))(?=\\p{Script=Han})`,
  "gu",
);

/** Converts simplified Chinese to traditional characters and Taiwanese vocabulary. */
export function traditional(text) {
  return convert(text).replace(unspaced, " ");
}

export const isSimplified = /\.zh-CN\.ts$/;

/** Converts the source of a message file, and makes it import other message files in the same script. */
export function traditionalModule(source) {
  return traditional(source).replace(/(?<=from "[^"]*\.zh-CN\.ts")(?=;)/g, ' with { script: "traditional" }');
}

/**
 * Add this suffix to an import path to get the module converted to traditional Chinese.
 *
 * Source files write `with { script: "traditional" }` instead. Vitest and esbuild's entry points do not support that
 * syntax, so they need the suffix.
 */
const suffix = "?traditional";

/** Lets a file that exports `messages` export them as `traditional` too, for `createMessageLookup`. */
function withTraditionalExport(source, path) {
  if (!/^export const messages\b/m.test(source)) return source;
  return `${source}export { messages as traditional } from "./${basename(path)}" with { script: "traditional" };\n`;
}

/** Loads a simplified Chinese file for esbuild: converted if the import asks for that, and otherwise through `extend`. */
export function loadChinese(module, extend = (source) => source) {
  const source = readFileSync(module.path, "utf8");
  const isTraditional = module.with.script === "traditional" || module.suffix === suffix;
  return { contents: isTraditional ? traditionalModule(source) : extend(source, module.path), loader: "ts" };
}

export const esbuildPlugin = {
  name: "traditional",
  setup({ onLoad }) {
    onLoad({ filter: isSimplified }, (module) => loadChinese(module, withTraditionalExport));
  },
};

export const vitePlugin = {
  name: "traditional",
  enforce: "pre",
  load(id) {
    if (id.endsWith(suffix)) return traditionalModule(readFileSync(id.slice(0, -suffix.length), "utf8"));
    return isSimplified.test(id) ? withTraditionalExport(readFileSync(id, "utf8"), id) : undefined;
  },
  transform: (code) =>
    code.replace(/(?<=from "[^"]*\.ts)" with \{\s*script: "traditional",?\s*\}(?=;$)/gm, `${suffix}"`),
};
