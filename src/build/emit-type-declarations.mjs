// Writes the library's .d.ts files to dist/types.
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { API, formatDiagnostics } from "typescript/sync";
import { beginBuild } from "./checkout.mjs";
import { createProgram, findExportedType } from "./typescript-program.mjs";

const writeStamp = beginBuild(".", "types");
using compiler = new API();
const program = createProgram(compiler, "src/index.ts");

const languages = "src/core/messages/languages.ts";

/** Library users need only the `Language` type of languages.ts. */
function emitLanguageType() {
  const names = findExportedType(program, languages, "Language").getTypes();
  return {
    path: `dist/types/${languages.slice("src/".length, -".ts".length)}.d.ts`,
    text: `export type Language = ${names.map(({ value }) => `"${value}"`).join(" | ")};\n`,
  };
}

function emitDeclaration(file) {
  if (file === resolve(languages)) return emitLanguageType();
  const { diagnostics, outputFiles } = program.getDeclarationEmit([file]);
  if (diagnostics.length > 0) throw new Error(formatDiagnostics(diagnostics, program));
  const [[path, { text }]] = outputFiles;
  return { path, text };
}

function listImports(path, text) {
  using parsed = compiler.createSourceFile(path, text);
  const { imports, typeReferenceDirectives } = parsed.sourceFile;
  return [...imports.map((name) => name.text), ...typeReferenceDirectives.map(({ fileName }) => fileName)];
}

/** Throws for an npm package, which library users may not have. */
function resolveImport(name, file) {
  if (name.startsWith(".")) return resolve(dirname(file), name);
  throw new Error(`${file}: its declarations name "${name}", which is not installed with zk-elect`);
}

rmSync("dist/types", { recursive: true, force: true });
const reached = new Set([resolve("src/index.ts")]);
// Write a .d.ts file for src/index.ts and for every file that its types import. `reached` grows during the loop.
for (const file of reached) {
  const { path, text } = emitDeclaration(file);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  for (const name of listImports(path, text)) reached.add(resolveImport(name, file));
}
writeStamp();
