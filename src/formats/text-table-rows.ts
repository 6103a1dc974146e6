/** Splits a line of a text table into cells. */
import { positionAt } from "../text/line-and-column.ts";

interface Separator {
  readonly pattern: RegExp;
  /** True if this cell separator can also appear before a row's first cell, as `|` does in a Markdown table. */
  readonly isFrame: boolean;
  /**
   * True if finding this separator strongly suggests that the text is a table. It is set for tabs and punctuation. It
   * is not set for spaces, because any text has those.
   */
  readonly isSure?: true;
}

/** The characters that can separate table cells, most reliable first. Chinese forms such as "，" are included. */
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
  /** The line on which the cell starts. Both `line` and `column` count from 1. */
  readonly line: number;
  readonly column: number;
}

export interface Row {
  /** The row's cells, without trailing empty ones. A table border such as `|---|` has no cells. */
  readonly cells: readonly Cell[];
  /** The line number, counted from 1. */
  readonly line: number;
  readonly isSeparated: boolean;
}

/**
 * Wraps a list of strings as a table row, so that other input formats can reuse the table importer. All cells get the
 * same position for error messages: offset `at` in `text`.
 */
export function rowFromCells(text: string, at: number, cells: readonly string[]): Row {
  const place = positionAt(text, at);
  return { cells: cells.map((cell) => ({ text: cell, ...place })), line: place.line, isSeparated: true };
}

/** Matches border lines: `| --- | --- |`, `+----+`, `├────┤`. */
const borderLine = /^[\s|+:=\-\u2500-\u257f]*$/;

/** Matches a header row in Jira or Confluence markup: `||sid||zxid||`. */
const wikiHeader = /^\s*\|\|(?:[^|]+\|\|)+\s*$/;

export function parseRow(rawLine: string, lineNumber: number, { pattern, isFrame }: Separator): Row {
  if (borderLine.test(rawLine)) return { cells: [], line: lineNumber, isSeparated: false };
  const line = wikiHeader.test(rawLine) ? rawLine.replaceAll("||", " |") : rawLine;
  const cells: Cell[] = [];
  let begin = 0;
  const add = (end: number) => {
    const cell = line.slice(begin, end);
    const indent = cell.length - cell.trimStart().length;
    cells.push({ text: stripCellMarkup(cell.trim()), line: lineNumber, column: begin + indent + 1 });
  };
  // Split the line at each separator, except inside a quoted cell.
  for (const { 0: part, index } of line.matchAll(new RegExp(`"(?:[^"]|"")*"|${pattern.source}`, "gu"))) {
    if (part.startsWith('"')) continue;
    add(index);
    begin = index + part.length;
  }
  add(line.length);
  const isSeparated = cells.length > 1;
  if (isFrame && cells[0]?.text === "") cells.shift();
  while (cells.at(-1)?.text === "") cells.pop();
  return { cells, line: lineNumber, isSeparated };
}

/**
 * Removes the markup around a table cell: quotes, Markdown emphasis and backticks. Also removes the leading `=` or `'`
 * that marks a spreadsheet cell as text.
 */
function stripCellMarkup(cell: string): string {
  return (
    cell
      .replace(/^=?"(.*)"$/su, "$1")
      .replace(/^'(?=\w)/, "")
      .replace(/^[*_`]+|[*_`]+$/g, "")
      // Strip the brackets around a whole row: `(1, 8)`, `| (1, 8) |`.
      .replace(/^\|?\s*[(（](?=[^)）]*$)/, "")
      .replace(/^([^(（]*)[)）]\s*\|?$/, "$1")
      .trim()
  );
}
