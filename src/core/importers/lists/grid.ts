import { parseRow, type Row, type Separator } from "../../formats/tables.ts";
import { maxServers } from "../../scenario/model/limits.ts";

/** Counts non-empty lines. Those above the header are titles. */
const maxHeaderSearchLines = 20;

/** Enough to see that a header names too many servers: a frame, a corner cell, and one server more than allowed. */
const maxHeaderCells = maxServers + 3;

/** A text, as one separator splits it into cells. Only its first lines are split at once, because it may be huge. */
export interface Grid {
  readonly lines: readonly string[];
  readonly separator: Separator;
  readonly possibleHeaders: readonly Row[];
}

export function toGrid(lines: readonly string[], separator: Separator): Grid {
  const possibleHeaders: Row[] = [];
  for (const [index, line] of lines.entries()) {
    if (possibleHeaders.length === maxHeaderSearchLines) break;
    if (line.trim() === "") continue;
    // The header may be written as a comment: `# sid, zxid`.
    const uncommented = line.replace(/^\s*#+/, (sign) => " ".repeat(sign.length));
    possibleHeaders.push(parseRow(uncommented, index + 1, separator, maxHeaderCells));
  }
  return { lines, separator, possibleHeaders };
}

/** Skips empty lines, borders and comments. */
export function* rowsBelow(header: Row, { lines, separator }: Grid): Generator<Row> {
  const headerLine = lines[header.line - 1] ?? "";
  for (const [index, line] of blankComments(lines.slice(header.line)).entries()) {
    const row = parseRow(
      line,
      header.line + index + 1,
      hasCommaInCell(line, headerLine, separator) ? asciiComma : separator,
    );
    if (row.cells.length > 0) yield row;
  }
}

const asciiComma: Separator = { pattern: /,/u, isFrame: false };

/** People also mix the two commas by mistake. So a Chinese one is text only if the row has all its cells without it. */
function hasCommaInCell(line: string, headerLine: string, { pattern }: Separator): boolean {
  if (!line.includes("，") || !pattern.test("，") || headerLine.includes("，")) return false;
  const splitAtCommas = (text: string) => text.replace(/"[^"]*"/g, "").split(",");
  // The last comma of `3，9,` adds no cell.
  if (/\d，/.test(line) && /[,，]$/.test(line.trimEnd())) return false;
  return splitAtCommas(line).length === splitAtCommas(headerLine).length;
}

/** A line that starts with `#DIV/0!`, `#N/A` or `####` is a row and not a comment. */
const spreadsheetError = /^\s*(?:#(?:N\/A\b|[A-Z][A-Z/0_]+[!?])|#{3,}[,;\t])/;

export function isComment(line: string): boolean {
  return /^\s*(?:#|\/\/)/.test(line) && !spreadsheetError.test(line);
}

/** `#3,9` could be a comment, or the row of server #3. */
export function startsWithHashNumber(line: string): boolean {
  return /^\s*#\d/.test(line);
}

/** Such as `# TODO add server 4`. */
const commentInWords = /^\s*(?:#+\s+[^\d\s,;|]+\s+\p{L}|\/\/)/u;

function blankComments(lines: readonly string[]): readonly string[] {
  const hasPlainRow = lines.some((line) => line.trim() !== "" && !isComment(line));
  if (hasPlainRow) return lines.map((line) => (isComment(line) ? "" : line));
  // All lines look like comments. So the servers are named `#1`, `#2` and so on, or the whole table is a comment.
  if (lines.some(startsWithHashNumber)) return lines.map((line) => (commentInWords.test(line) ? "" : line));
  return lines;
}
