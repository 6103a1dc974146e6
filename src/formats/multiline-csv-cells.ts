/** A quoted cell must be next to a comma, semicolon or tab. */
const breakOrCell = /\n|(?<=[,;\t])"[^"]*(?:""[^"]*)*"(?=[,;\t]|$)|^"[^"]*(?:""[^"]*)*"(?=[,;\t])/gm;

/** Makes each CSV row one line. Empty lines after it keep the line numbers of later rows. */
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
