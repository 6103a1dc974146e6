/** Matches a line break, or a whole cell in double quotes with a separator on at least one side. */
const breakOrCell = /\n|(?<=[,;\t])"[^"]*(?:""[^"]*)*"(?=[,;\t]|$)|^"[^"]*(?:""[^"]*)*"(?=[,;\t])/gm;

/**
 * Returns CSV with each row on one line: a line break in a quoted cell becomes a space.
 * Empty lines follow such a row, so that later rows keep their line numbers.
 */
export function joinQuotedLines(text: string): string {
  if (!text.includes('"')) return text;
  let removed = 0;
  return text.replace(breakOrCell, (match) => {
    if (match === "\n") {
      const breaks = "\n".repeat(1 + removed);
      removed = 0;
      return breaks;
    }
    const lines = match.split(/\r?\n/);
    removed += lines.length - 1;
    return lines.join(" ");
  });
}
