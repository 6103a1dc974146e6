/** The code before an object's opening brace: `const cluster =`, `module.exports =`, `return`. */
const statement =
  /^\s*(?:(?:export\s+)?(?:const|let|var)\s[^\n={]{1,100}=|[\w$.]{1,100}\s*=|export\s+default|return)\s*(?=\{)/;

/** Strings are matched too, so that `//` or `None` inside one is left alone. */
const stringsCommentsAndNone = /"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|\/\/[^\n]*|\/\*[\s\S]*?\*\/|\bNone\b/g;

/**
 * Makes a JavaScript, JSON5 or Python object literal valid YAML, by replacing comments and code with spaces. Other
 * input is returned unchanged.
 */
export function extractObjectLiteral(text: string): string {
  if (!/^\s*(?:[{[]|\/[/*])/.test(text) && !statement.test(text)) return text;
  const plain = text.replace(stringsCommentsAndNone, (part) => {
    if (part === "None") return "null";
    return part.startsWith("/") ? blank(part) : part;
  });
  return plain.replace(statement, blank).replace(/(?<=[}\]]\s{0,9});\s*$/, blank);
}

function blank(text: string): string {
  return text.replace(/[^\n]/g, " ");
}
