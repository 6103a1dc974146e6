// JSON Schemas of what the program prints, as a module.

/** The module name under which `src/cli/commands/schema.ts` imports them, and where the built program has them. */
const moduleName = "virtual:document-schemas";
export const schemasFile = "dist/schemas.json";

/** For esbuild: the program reads them where `types.mjs` puts them. */
export const esbuildPlugin = {
  name: moduleName,
  setup({ onResolve }) {
    onResolve({ filter: new RegExp(`^${moduleName}$`) }, () => ({ path: "./../schemas.json", external: true }));
  },
};

/** For Vitest, which has them made when they are asked for. */
export const vitePlugin = {
  name: moduleName,
  resolveId: (id) => (id === moduleName ? `\0${moduleName}` : undefined),
  load: async (id) => {
    if (id !== `\0${moduleName}`) return undefined;
    const { documentSchemas } = await import("./schema-maker.mjs");
    return `export default ${JSON.stringify(documentSchemas())};`;
  },
};
