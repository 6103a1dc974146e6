/**
 * Returns the strings of an exported union type, or the `kind` of each of its members, sorted. Tests are not
 * type-checked, so a table that must cover such a type compares its keys with these. This takes a few seconds.
 */
export async function listUnionMembers(file: string, name: string): Promise<string[]> {
  const { createProgram } = await import("../../src/build/typescript-program.mjs");
  const program = createProgram(file);
  const checker = program.getTypeChecker();
  const exported = checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)));
  const union = checker.getDeclaredTypeOfSymbol(exported.find((symbol) => symbol.name === name));
  const kind = checker.getPropertyOfType(union, "kind");
  const strings = kind ? checker.getTypeOfSymbol(kind) : union;
  return strings.types.map(({ value }) => value).sort();
}
