/** An object as programs have it, in the signs of YAML. */

/** Up to the bracket with which the object begins: `const cluster =`, `module.exports =`, `return`. */
const statement =
  /^\s*(?:(?:export\s+)?(?:const|let|var)\s[^\n={]{1,100}=|[\w$.]{1,100}\s*=|export\s+default|return)\s*(?=\{)/;

/** Texts, which stay what they are; comments; and words of Python. */
const parts = /"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|\/\/[^\n]*|\/\*[\s\S]*?\*\/|\bNone\b/g;

/**
 * The text without the statement and the comments around an object of JavaScript, JSON5 or Python; any other text as it is.
 * It is as long as before.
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
