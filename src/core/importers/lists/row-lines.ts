/** Tells a table's row with one bad cell from a sentence below the table. */

import { parseRow, type Row, type Separator, separators } from "../../formats/tables.ts";
import { parseStatusWords } from "../../scenario/model/server-states.ts";
import { isStatusColumn } from "../../scenario/parse-values/server-fields.ts";
import { matchColumnName, parseCellValue } from "../../scenario/parse-values/table-column-names.ts";
import { maxHeaderSearchLines } from "./grid.ts";
import { cellText, findSidColumn, isHeader } from "./table.ts";

/** Replaces the rows of the text's table with spaces. The other lines keep their offsets. */
export function blankTableRows(text: string): string {
  const lines = text.split("\n");
  for (const separator of separators) {
    const rowAt = (line: string, at: number) => parseRow(line, at + 1, separator);
    const header = lines.slice(0, maxHeaderSearchLines).map(rowAt).find(isHeader);
    if (!header) continue;
    const sidIndex = findSidColumn(header);
    const sids = new Set<unknown>();
    const kept = lines.map((line, at) => {
      const row = rowAt(line, at);
      const sid = parseCellValue("sid", cellText(row, sidIndex));
      // A line such as "1, 2 crash" is about a server that already has its row.
      if (at < header.line || sids.has(sid) || !fitsHeader(row, header, separator)) return line;
      sids.add(sid);
      return " ".repeat(line.length);
    });
    return kept.join("\n");
  }
  return text;
}

function fitsHeader(row: Row, header: Row, { isSure }: Separator): boolean {
  const { cells } = row;
  if (cells.length !== header.cells.length || /[.。]$/.test(cells.at(-1)?.text ?? "")) return false;
  const sidCell = cells[findSidColumn(header)];
  // If spaces separate the cells, "S4 is down" has three.
  if (!isSure && !cells.some((cell) => cell !== sidCell && /^\d/.test(cell.text))) return false;
  const [bad, secondBad] = cells.filter(({ text }, at) => !fitsColumn(text, header.cells[at]?.text ?? ""));
  if (!bad) return true;
  if (secondBad) return false;
  // A cell of words may be part of a sentence, unless a server and another value are next to it.
  return /^\d/.test(bad.text) || (isSure === true && bad !== sidCell && cells.length > 2);
}

function fitsColumn(cell: string, heading: string): boolean {
  const column = matchColumnName(heading)?.column;
  if (cell === "" || column === undefined || isStatusColumn(column)) return true;
  if (column === "role") return parseStatusWords(cell) !== undefined;
  return (
    /^(?:0x[\da-f]+|\d+:\d+|-)$/i.test(cell) ||
    typeof parseCellValue(column === "sid" ? "sid" : "epoch", cell) !== "string"
  );
}
