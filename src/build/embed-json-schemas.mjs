// Provides the JSON Schemas of the program's output as a virtual module.

/** The name under which `src/app/json-schemas.ts` imports the schemas. */
const moduleName = "virtual:document-schemas";
export const schemasFile = "dist/schemas.json";

/** The esbuild plugin. It resolves the module to dist/schemas.json, which `emit-type-declarations.mjs` writes. */
export const esbuildPlugin = {
  name: moduleName,
  setup({ onResolve }) {
    onResolve({ filter: new RegExp(`^${moduleName}$`) }, () => ({ path: "./../schemas.json", external: true }));
  },
};

/** The Vitest plugin. It generates the schemas when a test imports them. */
export const vitePlugin = {
  name: moduleName,
  resolveId: (id) => (id === moduleName ? `\0${moduleName}` : undefined),
  load: async (id) => {
    if (id !== `\0${moduleName}`) return undefined;
    const { documentSchemas } = await import("./generate-json-schemas.mjs");
    return `export default ${JSON.stringify(documentSchemas())};`;
  },
};
