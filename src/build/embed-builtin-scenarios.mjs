// Provides the built-in scenarios (fixtures/scenarios/*.yaml) as a virtual module. They are parsed at build time, so
// running one needs no YAML parser. The YAML text is kept for `zk-elect scenarios NAME`.
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { parse } from "yaml";
import { traditional } from "./generate-traditional-chinese.mjs";

const folder = fileURLToPath(new URL("../../fixtures/scenarios/", import.meta.url));

const moduleName = "virtual:builtin-scenarios";

/** Returns the source of a module whose default export is [{ name, text, description }], sorted by name. */
function moduleSource() {
  const scenarios = readdirSync(folder)
    .filter((file) => file.endsWith(".yaml") && !file.startsWith("."))
    .map((file) => file.slice(0, -".yaml".length))
    .sort()
    .map((name) => {
      const text = withTraditionalTitle(readFileSync(`${folder}${name}.yaml`, "utf8"));
      return { name, text, description: parse(text) };
    });
  return `export default ${JSON.stringify(scenarios)};`;
}

/** Adds a traditional Chinese (zh-TW) title to a scenario's YAML if it has none, by converting the zh-CN title. */
function withTraditionalTitle(text) {
  if (/^ {2}zh-TW:/m.test(text)) return text;
  return text.replace(/^ {2}zh-CN: (.*)$/m, (line, title) => `${line}\n  zh-TW: ${traditional(title)}`);
}

export const esbuildPlugin = {
  name: moduleName,
  setup(build) {
    build.onResolve({ filter: new RegExp(`^${moduleName}$`) }, () => ({ path: moduleName, namespace: moduleName }));
    build.onLoad({ filter: /.*/, namespace: moduleName }, () => ({ contents: moduleSource(), loader: "js" }));
  },
};

export const vitePlugin = {
  name: moduleName,
  resolveId: (id) => (id === moduleName ? `\0${moduleName}` : undefined),
  load: (id) => (id === `\0${moduleName}` ? moduleSource() : undefined),
};
