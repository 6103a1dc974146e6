// Traditional Chinese is not written by hand: it is made here from the simplified texts, when the program is built and
// when it is tested. `import … from "./zh-CN/index.ts" with { script: "traditional" }` gives such a module.
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import OpenCC from "opencc-js/cn2t";
import { parse } from "yaml";

const { ConverterFactory, Locale } = OpenCC;
const terms = Object.entries(parse(readFileSync(new URL("../locales/zh-TW.yaml", import.meta.url), "utf8")));

/** Stands for a term while OpenCC converts what is around it, which would change the term again. */
const mark = (at) => String.fromCharCode(0xe000 + at);
const convert = ConverterFactory(
  [terms.map(([simplified], at) => [simplified, mark(at)])],
  ...Locale.from.cn,
  ...Locale.to.twp,
  [[...terms.map(([, traditional], at) => [mark(at), traditional]), ["臺", "台"]]],
);

/** Terms that stay in Latin letters are set off from Chinese characters by a blank. */
const latin = terms.flatMap(([, traditional]) => /^[a-z]+/i.exec(traditional) ?? []).join("|");
const unspaced = new RegExp(`(?<=\\p{Script=Han})(?=(?:${latin})\\b)|(?<=\\b(?:${latin}))(?=\\p{Script=Han})`, "gu");

/** A simplified Chinese text in traditional characters, with the words of Taiwan. */
export function traditional(text) {
  return convert(text).replace(unspaced, " ");
}

/** Matches the path of a module of simplified Chinese messages: a file in a `zh-CN` folder, or one named `*.zh-CN.ts`. */
export const isSimplified = /[\\/](?:zh-CN[\\/][\w-]+|[\w-]+\.zh-CN)\.ts$/;

/**
 * Converts the source of a message module to traditional Chinese, and makes it import the converted form of other such modules.
 *
 * @param path of the module; its relative imports are resolved against it
 */
export function traditionalModule(source, path) {
  return traditional(source).replace(/(?<=from ")([^"]*)"(?=;)/g, (whole, name) =>
    isSimplified.test(join(dirname(path), name)) ? `${whole} with { script: "traditional" }` : whole,
  );
}

/** What a zh-CN module is imported as where there are no attributes: by Vitest, and as an entry point of esbuild. */
const suffix = "?traditional";

/** For esbuild. */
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

/** For Vitest. */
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
