/** Shortens extremely long words and runs of spaces in the input, because they make regular expressions very slow. */

/**
 * Maximum length of a word, or of a run of spaces, in a log line. Longer ones are cut. The limit is high enough to keep
 * any Linux file path intact.
 */
export const maxRun = 4096;

/**
 * Regex character classes for three kinds of text: a word, spaces, and the separators `"`, `,` and `;`. Without the
 * separators, a line of JSON with no spaces would be cut as one very long word.
 */
const characterClasses = ['[^\\s",;]', "[^\\S\\r\\n]", '[",;]'];
const longRun = new RegExp(characterClasses.map((one) => `(?<!${one})${one}{${maxRun + 1},}`).join("|"), "g");

/** Removes the middle of each word or run of spaces that is longer than `maxRun`. No line break is removed. */
export function shortenLongRuns(text: string): string {
  if (!hasLongLine(text)) return text;
  return text.replace(longRun, (run) => run.slice(0, maxRun / 2) + run.slice(-maxRun / 2));
}

function hasLongLine(text: string): boolean {
  for (let start = 0; text.length - start > maxRun; ) {
    const end = text.lastIndexOf("\n", start + maxRun);
    if (end < start) return true;
    start = end + 1;
  }
  return false;
}
