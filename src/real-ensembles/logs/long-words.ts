/** Longer words and runs of spaces make regular expressions very slow. The limit keeps any Linux path intact. */
export const maxRun = 4096;

/** A word, spaces, and separators. Without the separators, JSON with no spaces would be cut as one long word. */
const characterClasses = ['[^\\s",;]', "[^\\S\\r\\n]", '[",;]'];
const longRun = new RegExp(characterClasses.map((one) => `(?<!${one})${one}{${maxRun + 1},}`).join("|"), "g");

/** Removes the middle of each word or run of spaces that is longer than `maxRun`. No line break is removed. */
export function shortenLongRuns(text: string): string {
  if (!hasLongLine(text)) return text;
  const shorten = (line: string) => line.replace(longRun, (run) => run.slice(0, maxRun / 2) + run.slice(-maxRun / 2));
  return text
    .split("\n")
    .map((line) => (line.length > maxRun ? shorten(line) : line))
    .join("\n");
}

function hasLongLine(text: string): boolean {
  for (let start = 0; text.length - start > maxRun;) {
    const end = text.lastIndexOf("\n", start + maxRun);
    if (end < start) return true;
    start = end + 1;
  }
  return false;
}
