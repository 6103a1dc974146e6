const moduleName = "virtual:document-schemas";
export const schemasFile = "dist/schemas.json";

/** `emit-type-declarations.mjs` writes the file. */
export const esbuildPlugin = {
  name: moduleName,
  setup({ onResolve }) {
    onResolve({ filter: new RegExp(`^${moduleName}$`) }, () => ({ path: "./../schemas.json", external: true }));
  },
};

/** Generates the schemas when a test imports them. */
export const vitePlugin = {
  name: moduleName,
  resolveId: (id) => (id === moduleName ? `\0${moduleName}` : undefined),
  load: async (id) => {
    if (id !== `\0${moduleName}`) return undefined;
    const { documentSchemas } = await import("./generate-json-schemas.mjs");
    return `export default ${JSON.stringify(documentSchemas())};`;
  },
};
