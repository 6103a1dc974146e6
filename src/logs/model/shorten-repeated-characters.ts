/**
 * Shortens extremely long words and runs of spaces in input lines, because many regular expressions take quadratic time
 * on them. Cutting off the whole line instead would lose the end of a long Java command line or JSON object.
 */

/**
 * Words and runs of spaces longer than this are shortened. The value is the length of the longest path that Linux
 * accepts.
 */
export const maxRun = 4096;

/**
 * Three character classes: word characters, spaces and separators. An overlong run of any one class is shortened.
 * Quotes, commas and semicolons are separators, so that compact JSON does not count as one long word.
 */
const classes = ['[^\\s",;]', "[^\\S\\r\\n]", '[",;]'];
const longRun = new RegExp(classes.map((one) => `(?<!${one})${one}{${maxRun + 1},}`).join("|"), "g");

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
