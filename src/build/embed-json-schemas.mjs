// Provides the JSON Schemas of the program's output as a virtual module. `npm run schemas` generates their file.
import { readFileSync, writeFileSync } from "node:fs";

const moduleName = "virtual:document-schemas";
export const schemasFile = new URL("../../fixtures/schemas.json", import.meta.url);

/** The file is indented so that its diffs can be read. The program gets it without the spaces. */
const readSchemas = () => JSON.stringify(JSON.parse(readFileSync(schemasFile, "utf8")));

/** The schemas stay outside the bundles, so that only `zk-elect schema` reads them. */
export function copySchemas(folder) {
  writeFileSync(`${folder}/schemas.json`, readSchemas());
}

export const esbuildPlugin = {
  name: moduleName,
  setup({ onResolve }) {
    onResolve({ filter: new RegExp(`^${moduleName}$`) }, () => ({ path: "./../schemas.json", external: true }));
  },
};

export const vitePlugin = {
  name: moduleName,
  resolveId: (id) => (id === moduleName ? `\0${moduleName}` : undefined),
  load: (id) => (id === `\0${moduleName}` ? `export default JSON.parse(${JSON.stringify(readSchemas())});` : undefined),
};
