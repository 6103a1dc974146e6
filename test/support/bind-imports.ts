/**
 * A Vite plugin that makes imports as cheap under Vitest as they are in Node.
 *
 * Vitest turns every use of an imported name into a getter call, and every `import()` into a request to its main thread.
 * Doing each once gives the same values, because no files import each other in a cycle and no export is reassigned.
 */
import type { Plugin } from "vitest/config";

/** These match imports of the project's own files, after the types have been removed. */
const namedImport = /^import \{([^{}\n]+)\} from ("\.[^"\n]+\.ts(?:\?\w+)?");$/gm;
const dynamicImport = /(?<=await |^\s+)import\("\.[^"\n]+\.ts"\)/gm;

export const bindImportsPlugin: Plugin = {
  name: "bind-imports",
  enforce: "post",
  transform(code, id) {
    let count = 0;
    const createName = () => `__imported_${count++}__`;
    const declarations: string[] = [];
    const bound = code
      .replace(namedImport, (_, names: string, source: string) => {
        const namespace = createName();
        return `import * as ${namespace} from ${source}; const {${names.replaceAll(" as ", ": ")}} = ${namespace};`;
      })
      .replace(dynamicImport, (call) => {
        if (id.endsWith(".test.ts")) return call;
        const promise = createName();
        declarations.push(`\nvar ${promise};`);
        return `(${promise} ??= ${call})`;
      });
    // All code stays on its line, so the existing source map is kept.
    return { code: bound + declarations.join(""), map: null };
  },
};
