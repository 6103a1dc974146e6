/** The cells of a line, whatever stands between them. */
import { positionAt } from "../text/lines.ts";

interface Separator {
  readonly pattern: RegExp;
  /** Whether it may stand around a row as well. */
  readonly isFrame: boolean;
  /** Whether it stands in no sentence. */
  readonly isSure?: true;
}

/** What stands between cells, the surest first; also as Chinese keyboards write it. */
export const separators: readonly Separator[] = [
  { pattern: /\t/u, isFrame: false, isSure: true },
  { pattern: /[|│┃｜]/u, isFrame: true, isSure: true },
  { pattern: /[;；]/u, isFrame: false, isSure: true },
  { pattern: /[,，]/u, isFrame: false, isSure: true },
  { pattern: /[ \u3000]{2,}/u, isFrame: true },
  { pattern: /[ \u3000]+/u, isFrame: true },
];

export interface Cell {
  readonly text: string;
  /** Where it begins, both 1-based. */
  readonly line: number;
  readonly column: number;
}

export interface Row {
  /** Without the empty ones at its end; none for a line that only draws. */
  readonly cells: readonly Cell[];
  /** 1-based. */
  readonly line: number;
  /** Whether there is a separator in it. */
  readonly isSeparated: boolean;
}

/** What a text says in other words than a table, as the row that a table would have. */
export function rowFromCells(text: string, at: number, cells: readonly string[]): Row {
  const place = positionAt(text, at);
  return { cells: cells.map((cell) => ({ text: cell, ...place })), line: place.line, isSeparated: true };
}

/** Lines that only draw: `| --- | --- |`, `+----+`, `├────┤`. */
const drawing = /^[\s|+:=\-\u2500-\u257f]*$/;

/** The names of columns in a wiki of Jira or Confluence: `||sid||zxid||`. */
const doubled = /^\s*\|\|(?:[^|]+\|\|)+\s*$/;

export function parseRow(written: string, number: number, { pattern, isFrame }: Separator): Row {
  if (drawing.test(written)) return { cells: [], line: number, isSeparated: false };
  const line = doubled.test(written) ? written.replaceAll("||", " |") : written;
  const cells: Cell[] = [];
  let begin = 0;
  const add = (end: number) => {
    const cell = line.slice(begin, end);
    const blanks = cell.length - cell.trimStart().length;
    cells.push({ text: plain(cell.trim()), line: number, column: begin + blanks + 1 });
  };
  // A quoted cell may hold the separator.
  for (const { 0: part, index } of line.matchAll(new RegExp(`"(?:[^"]|"")*"|${pattern.source}`, "gu"))) {
    if (part.startsWith('"')) continue;
    add(index);
    begin = index + part.length;
  }
  add(line.length);
  const isSeparated = cells.length > 1;
  if (isFrame && cells[0]?.text === "") cells.shift();
  while (cells.at(-1)?.text === "") cells.pop();
  return { cells, line: number, isSeparated };
}

/** Without quotes, what Markdown puts around a bold word or code, and the signs by which spreadsheets know a text. */
function plain(cell: string): string {
  return (
    cell
      .replace(/^=?"(.*)"$/su, "$1")
      .replace(/^'(?=\w)/, "")
      .replace(/^[*_`]+|[*_`]+$/g, "")
      // Of a row that stands in brackets: `(1, 8)`, `| (1, 8) |`.
      .replace(/^\|?\s*[(（](?=[^)）]*$)/, "")
      .replace(/^([^(（]*)[)）]\s*\|?$/, "$1")
      .trim()
  );
}
