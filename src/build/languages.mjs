// A run speaks one language. So the program has only English in itself; each other language is a file beside it, and one
// for each protocol, that is loaded when its texts are asked for.
import { existsSync, readdirSync } from "node:fs";
import { dirname, join, relative } from "node:path";

const others = readdirSync("src/locales").filter((name) => name !== "en" && existsSync(`src/locales/${name}/index.ts`));

/** Where texts are, and where their files go in dist/cli: `src/locales/zh-CN/index.ts` becomes `locales/zh-CN.cjs`. */
const folders = [
  ["src/locales", "locales"],
  ["src/diagnose/report", "diagnose"],
  ["src/zookeeper/locales", "protocols/zookeeper"],
  ...readdirSync("src/protocols").map((name) => [`src/protocols/${name}/presenter`, `protocols/${name}`]),
];

/** For esbuild: the texts of every language but English, those of simplified Chinese in traditional characters, too. */
export const entryPoints = folders.flatMap(([folder, out]) =>
  others
    .filter((language) => existsSync(`${folder}/${language}/index.ts`))
    .flatMap((language) => {
      const file = `./${folder}/${language}/index.ts`;
      const traditional = { in: `${file}?traditional`, out: `${out}/zh-TW` };
      return [{ in: file, out: `${out}/${language}` }, ...(language === "zh-CN" ? [traditional] : [])];
    }),
);

/**
 * For esbuild: what imports another language than English gets an object with the same exports.
 *
 * @param contentsOf source of the module that stands for a file of `entryPoints`, by its name there
 */
function plugin(contentsOf) {
  return {
    name: "languages",
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^\.[\w./-]*\/index\.ts$/ }, ({ path, resolveDir, kind }) => {
        const file = relative("", join(resolveDir, path)).replaceAll("\\", "/");
        const entry = entryPoints.find((one) => one.in === `./${file}`);
        return entry && kind !== "entry-point" ? { path: entry.out, namespace: "language" } : undefined;
      });
      onResolve({ filter: /^/, namespace: "language" }, ({ path }) => ({ path, external: true }));
      onLoad({ filter: /^/, namespace: "language" }, ({ path }) => ({ contents: contentsOf(path) }));
    },
  };
}

/** @param folder of dist/cli in which the importing file will be */
export function loadedFrom(folder) {
  return plugin((out) => {
    const path = relative(folder, out).replaceAll("\\", "/");
    const file = path.startsWith(".") ? path : `./${path}`;
    return `module.exports = {
      get texts() { return require("${file}.cjs").texts; },
      get traditional() { return require("${dirname(file)}/zh-TW.cjs").texts; },
    };`;
  });
}

/** For what speaks English only, and for a language itself. */
export const leftOut = plugin(() => "module.exports = {};");
