import { Composer, type Document, isCollection, Parser, visit } from "yaml";

// The yaml package is CommonJS, so a direct `import("yaml")` would give no named exports in the bundle.
export { isAlias, isMap, isNode, isScalar, isSeq, parseDocument } from "yaml";

/**
 * Accepts any indentation inside quotes and brackets, as Go's YAML libraries do. The yaml package has no such option, so
 * this lifts its lexer's minimum indentation in those two states. Returns undefined unless there is one document.
 */
export function parseWithFreeIndent(
  text: string,
  options: ConstructorParameters<typeof Composer>[0],
): Document | undefined {
  const parser = new Parser();
  const lexer = parser["lexer"];
  for (const state of ["parseQuotedScalar", "parseFlowCollection"]) {
    const readTokens = lexer[state].bind(lexer);
    lexer[state] = function* (): Generator<string, unknown> {
      const { indentNext } = lexer;
      lexer.indentNext = 0;
      const nextState = yield* readTokens();
      lexer.indentNext = indentNext;
      return nextState;
    };
  }
  const [document, second] = new Composer(options).compose(parser.parse(text), true, text.length);
  return second ? undefined : document;
}

/** The position right after the closing sign counts too. */
export function isInQuotesOrBrackets(document: Document, offset: number): boolean {
  let isInside = false;
  visit(document, {
    Value(_, node) {
      const isEnclosed = isCollection(node) ? node.flow : node.type?.startsWith("QUOTE");
      if (isEnclosed && node.range && node.range[0] <= offset && offset <= node.range[2]) isInside = true;
    },
  });
  return isInside;
}
