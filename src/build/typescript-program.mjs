import ts from "typescript";

/** Returns a `ts.Program` of one file and all that it imports. */
export function createProgram(entryPoint) {
  const { fileNames, options } = ts.getParsedCommandLineOfConfigFile("src/build/tsconfig.json", undefined, {
    ...ts.sys,
    onUnRecoverableConfigFileDiagnostic: (diagnostic) => fail([diagnostic]),
  });
  return ts.createProgram([entryPoint, ...fileNames], options);
}

export function fail(diagnostics) {
  throw new Error(
    ts.formatDiagnostics(diagnostics, {
      getCanonicalFileName: (name) => name,
      getCurrentDirectory: ts.sys.getCurrentDirectory,
      getNewLine: () => "\n",
    }),
  );
}
