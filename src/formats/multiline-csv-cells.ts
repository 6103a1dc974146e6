/** Matches a line break, or a CSV cell in double quotes. The cell must be next to a comma, semicolon or tab. */
const breakOrCell = /\n|(?<=[,;\t])"[^"]*(?:""[^"]*)*"(?=[,;\t]|$)|^"[^"]*(?:""[^"]*)*"(?=[,;\t])/gm;

/**
 * Replaces line breaks inside quoted CSV cells with spaces, so that each row is one line. Adds an empty line after the
 * row for each removed break, so that later rows keep their line numbers.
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
