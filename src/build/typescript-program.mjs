import { resolve } from "node:path";

/** Returns the TypeScript program of one file and all that it imports. */
export function createProgram(compiler, entryPoint) {
  const { fileNames, options } = compiler.parseConfigFile(resolve("src/build/tsconfig.json"));
  return compiler.createProgram([resolve(entryPoint), ...fileNames], options);
}

/** Returns the type that a file exports under this name. */
export function findExportedType(program, file, name) {
  const { checker } = program.getProject();
  const module = checker.getSymbolOfSourceFile(resolve(file));
  return checker.getDeclaredTypeOfSymbol(checker.getMemberInModuleExports(module, name));
}
