/** Converts a JavaScript, JSON5 or Python object literal to text that the YAML parser accepts. */

/** Matches the code before an object's opening brace: `const cluster =`, `module.exports =`, `return`. */
const statement =
  /^\s*(?:(?:export\s+)?(?:const|let|var)\s[^\n={]{1,100}=|[\w$.]{1,100}\s*=|export\s+default|return)\s*(?=\{)/;

/** Matches comments and Python's `None`. It also matches string literals, so that their contents are skipped. */
const parts = /"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|\/\/[^\n]*|\/\*[\s\S]*?\*\/|\bNone\b/g;

/**
 * Replaces the comments and the enclosing statement of a JavaScript, JSON5 or Python object with spaces. Other input is
 * returned unchanged. The length does not change, so offsets stay valid.
 */
export function extractObjectLiteral(text: string): string {
  if (!/^\s*(?:[{[]|\/[/*])/.test(text) && !statement.test(text)) return text;
  const plain = text.replace(parts, (part) => {
    if (part === "None") return "null";
    return part.startsWith("/") ? blank(part) : part;
  });
  return plain.replace(statement, blank).replace(/(?<=[}\]]\s{0,9});\s*$/, blank);
}

function blank(text: string): string {
  return text.replace(/[^\n]/g, " ");
}
