// Writes the library's .d.ts files to dist/types.
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import ts from "typescript";
import { beginBuild } from "./checkout.mjs";
import { createProgram, fail } from "./typescript-program.mjs";

const writeStamp = beginBuild(".", "types");
const program = createProgram("src/index.ts");

const languages = "src/core/messages/languages.ts";

/** Library users need only the `Language` type of languages.ts. */
function emitLanguageType(source) {
  const checker = program.getTypeChecker();
  const names = checker.getExportsOfModule(checker.getSymbolAtLocation(source)).find(({ name }) => name === "Language");
  const union = checker.typeToString(checker.getDeclaredTypeOfSymbol(names));
  return {
    path: `dist/types/${languages.slice("src/".length, -".ts".length)}.d.ts`,
    text: `export type Language = ${union};\n`,
  };
}

function emitDeclaration(source) {
  if (source.fileName.endsWith(languages)) return emitLanguageType(source);
  let made;
  const { diagnostics } = program.emit(source, (path, text) => (made = { path, text }), undefined, true);
  if (diagnostics.length > 0) fail(diagnostics);
  return made;
}

/** Throws for an npm package, which library users may not have. */
function resolveImport(name, source) {
  const found = ts.resolveModuleName(name, source.fileName, program.getCompilerOptions(), ts.sys).resolvedModule;
  if (found && !found.isExternalLibraryImport) return program.getSourceFile(found.resolvedFileName);
  throw new Error(`${source.fileName}: its declarations name "${name}", which is not installed with zk-elect`);
}

rmSync("dist/types", { recursive: true, force: true });
const reached = new Set([program.getSourceFile("src/index.ts")]);
// Write a .d.ts file for src/index.ts and for every file that its types import. `reached` grows during the loop.
for (const source of reached) {
  const { path, text } = emitDeclaration(source);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  const { importedFiles, typeReferenceDirectives } = ts.preProcessFile(text);
  for (const { fileName } of [...importedFiles, ...typeReferenceDirectives])
    reached.add(resolveImport(fileName, source));
}
writeStamp();
