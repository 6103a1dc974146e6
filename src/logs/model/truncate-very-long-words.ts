/**
 * Shortens extremely long words and runs of spaces in input lines, because many regular expressions take quadratic time
 * on them. Cutting off the whole line instead would lose the end of a long Java command line or JSON object.
 */

/** Words and runs of spaces are shortened to this length, which still fits the longest Linux path. */
export const maxRun = 4096;

/**
 * Three kinds of character: word characters, spaces and separators. Long runs of one kind are shortened. Separators end
 * a word, so compact JSON is not treated as one long word.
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
