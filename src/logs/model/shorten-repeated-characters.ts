/**
 * Shortens extremely long words and runs of spaces in input lines. Many regular expressions retry from every position
 * of such a run, which takes quadratic time. Whole lines are not truncated, because the end of a long Java command line
 * or JSON object can matter.
 */

/** Maximum length of a word or of a run of spaces. This is the longest path that Linux accepts. */
export const maxRun = 4096;

/**
 * The character classes whose long runs are shortened: word characters, spaces and separators. Quotes, commas and
 * semicolons end a word, so that lists and JSON without spaces stay whole.
 */
const classes = ['[^\\s",;]', "[^\\S\\r\\n]", '[",;]'];
const longRun = new RegExp(classes.map((one) => `(?<!${one})${one}{${maxRun + 1},}`).join("|"), "g");

/** Removes the middle of each word or run of spaces that is longer than `maxRun`. Lines keep their numbers. */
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
