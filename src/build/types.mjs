// Builds dist/types, with only the declarations reachable from src/index.ts. Also writes dist/schemas.json, because the
// schemas are generated from the same TypeScript program.
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import ts from "typescript";
import { builtProgram, documentSchemas, fail } from "./schema-maker.mjs";
import { schemasFile } from "./schemas.mjs";

const program = builtProgram();

const languages = "src/locales/languages.ts";

/** Returns a declaration file with only the `Language` union. Library users do not need the types of all messages. */
function namesOfLanguages(source) {
  const checker = program.getTypeChecker();
  const names = checker.getExportsOfModule(checker.getSymbolAtLocation(source)).find(({ name }) => name === "Language");
  const union = checker.typeToString(checker.getDeclaredTypeOfSymbol(names));
  return {
    path: `dist/types/${languages.slice("src/".length, -".ts".length)}.d.ts`,
    text: `export type Language = ${union};\n`,
  };
}

/** Returns the path and text of a source file's declaration file. */
function declaration(source) {
  if (source.fileName.endsWith(languages)) return namesOfLanguages(source);
  let made;
  const { diagnostics } = program.emit(source, (path, text) => (made = { path, text }), undefined, true);
  if (diagnostics.length > 0) fail(diagnostics);
  return made;
}

/**
 * Resolves an import in a declaration file. Throws if it refers to another package, which users will not have
 * installed.
 */
function imported(name, source) {
  const found = ts.resolveModuleName(name, source.fileName, program.getCompilerOptions(), ts.sys).resolvedModule;
  if (found && !found.isExternalLibraryImport) return program.getSourceFile(found.resolvedFileName);
  throw new Error(`${source.fileName}: its declarations name "${name}", which is not installed with zk-elect`);
}

rmSync("dist/types", { recursive: true, force: true });
const reached = new Set([program.getSourceFile("src/index.ts")]);
// Write the declaration file of every source file reachable from src/index.ts. The loop also visits the files that it
// adds to the set.
for (const source of reached) {
  const { path, text } = declaration(source);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  const { importedFiles, typeReferenceDirectives } = ts.preProcessFile(text);
  for (const { fileName } of [...importedFiles, ...typeReferenceDirectives]) reached.add(imported(fileName, source));
}

writeFileSync(schemasFile, JSON.stringify(documentSchemas(program)));
