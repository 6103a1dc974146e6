// The options that the builds of the library, the program and `npm run debug` have in common.
import { fileURLToPath } from "node:url";
import { esbuildPlugin as pagePlugin } from "./bundle-html-page.mjs";
import { esbuildPlugin as builtinsPlugin } from "./embed-builtin-scenarios.mjs";
import { esbuildPlugin as schemasPlugin } from "./embed-json-schemas.mjs";
import { esbuildPlugin as traditionalPlugin } from "./generate-traditional-chinese.mjs";

export const commonOptions = {
  bundle: true,
  target: "node26",
  legalComments: "none",
  metafile: true,
  plugins: [builtinsPlugin, pagePlugin, schemasPlugin, traditionalPlugin],
  alias: {
    "string-width": "./src/build/stub-string-width-package.cjs",
    "fast-string-width": "./src/build/stub-string-width-package.cjs",
  },
};

/** node:child_process is slow to load, and commander needs it only for a feature that zk-elect does not use. */
const noChildProcess = {
  name: "no-child-process",
  setup({ onResolve }) {
    const path = fileURLToPath(new URL("stub-child-process.cjs", import.meta.url));
    onResolve({ filter: /^node:child_process$/ }, ({ importer }) =>
      importer.includes("commander") ? { path } : undefined,
    );
  },
};

export const entryPoint = "src/cli/entry.ts";

export const programOptions = {
  ...commonOptions,
  entryPoints: [entryPoint],
  platform: "node",
  // A bundle is a script, which has no `import.meta`. The package `open` then uses the system's xdg-open.
  define: { "import.meta.url": "undefined" },
  plugins: [noChildProcess, ...commonOptions.plugins],
  alias: { ...commonOptions.alias, "#supports-color": "./src/build/stub-supports-color.mjs" },
};
