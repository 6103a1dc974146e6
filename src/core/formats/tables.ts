import { positionAt } from "../text/line-and-column.ts";

export interface Separator {
  readonly pattern: RegExp;
  /** It can also appear before the first cell, as `|` does in Markdown. */
  readonly isFrame: boolean;
  /** It strongly suggests a table. Spaces do not, because any text has them. */
  readonly isSure?: true;
}

export const wideSpaces: Separator = { pattern: /[ \u3000]{2,}/u, isFrame: true };
export const spaces: Separator = { pattern: /[ \u3000]+/u, isFrame: true };

/** Most reliable first. */
export const separators: readonly Separator[] = [
  { pattern: /\t/u, isFrame: false, isSure: true },
  { pattern: /[|│┃｜]/u, isFrame: true, isSure: true },
  { pattern: /[;；]/u, isFrame: false, isSure: true },
  { pattern: /[,，]/u, isFrame: false, isSure: true },
  wideSpaces,
  spaces,
];

export interface Cell {
  readonly text: string;
  /** `line` and `column` count from 1. */
  readonly line: number;
  readonly column: number;
  /** The cell holds only `*`. Its `text` is empty, because a star is usually a bullet, emphasis or a placeholder. */
  readonly isStar?: true;
  /** The whole cell, if `text` lacks a mark or a remark: `9*`, `S3 (down)`. */
  readonly written?: string;
}

export interface Row {
  /** Without trailing empty cells. A border such as `|---|` has none. */
  readonly cells: readonly Cell[];
  readonly line: number;
  readonly isSeparated: boolean;
  /** The line ends with a separator, as `notes,crashed,,` does. */
  readonly endsEmpty?: boolean;
  /** The number of cells in the line, including the empty ones at its end. */
  readonly width?: number;
}

/** Lets other formats reuse the table importer. All cells get the position `at`. */
export function rowFromCells(text: string, at: number, cells: readonly string[]): Row {
  const place = positionAt(text, at);
  return { cells: cells.map((cell) => ({ text: cell, ...place })), line: place.line, isSeparated: true };
}

/** As in `| --- | --- |`, `+----+` and `├────┤`. */
const borderLine = /^[\s|+:=\-\u2500-\u257f]*$/;

/** Jira or Confluence markup: `||sid||zxid||`. */
const wikiHeader = /^\s*\|\|(?:[^|]+\|\|)+\s*$/;

/** Also in the quotes of CSV, and as Markdown escapes it. */
const loneStar = /^["`]?\\?\*+["`]?$/;

/** @param maxCells the rest of a longer line is not parsed */
export function parseRow(
  rawLine: string,
  lineNumber: number,
  { pattern, isFrame, isSure }: Separator,
  maxCells = Infinity,
): Row {
  if (borderLine.test(rawLine)) return { cells: [], line: lineNumber, isSeparated: false };
  const line = wikiHeader.test(rawLine) ? rawLine.replaceAll("||", " |") : rawLine;
  const cells: Cell[] = [];
  let begin = 0;
  const add = (end: number) => {
    const cell = line.slice(begin, end);
    const indent = cell.length - cell.trimStart().length;
    const column = begin + indent + 1;
    if (loneStar.test(cell.trim())) cells.push({ text: "", line: lineNumber, column, isStar: true });
    else cells.push({ ...readCell(cell.trim()), line: lineNumber, column });
  };
  for (const { 0: part, index } of line.matchAll(new RegExp(`"(?:[^"]|"")*"|${pattern.source}`, "gu"))) {
    if (part.startsWith('"')) continue;
    add(index);
    begin = index + part.length;
    if (cells.length === maxCells) break;
  }
  if (cells.length < maxCells) add(line.length);
  const isSeparated = cells.length > 1;
  const opensFrame = isFrame && cells[0]?.text === "";
  if (opensFrame) cells.shift();
  if (cells.every(({ text }) => text === "")) return { cells: [], line: lineNumber, isSeparated };
  const lastIndex = cells.findLastIndex(({ text, isStar }) => text !== "" || isStar);
  const endsEmpty = lastIndex < cells.length - 1;
  // The last bar of `| 1 | 8 |` adds no cell, and neither do spaces at the end.
  const closesFrame = endsEmpty && (opensFrame || !isSure);
  return {
    cells: cells.slice(0, lastIndex + 1),
    line: lineNumber,
    isSeparated,
    endsEmpty,
    width: cells.length - Number(closesFrame),
  };
}

function readCell(written: string): Pick<Cell, "text" | "written"> {
  const text = stripCellMarkup(written);
  const hasFootnoteStar = /^[^*]+\*$/.test(written);
  return hasFootnoteStar ? { text, written } : { text };
}

/** A leading `=` or `'` marks a spreadsheet cell as text. */
function stripCellMarkup(cell: string): string {
  return (
    cell
      .replace(/^=?"(.*)"$/su, "$1")
      .replace(/^'(?=\w)/, "")
      // As in `**S3** (leader)`.
      .replace(/^(\*\*?|__?|`)([^*_`]+)\1(?=[\s(（])/, "$2")
      .replace(/^[*_`]+|(?<![*_`])[*_`]+$/g, "")
      // Strip the brackets around a whole row: `(1, 8)`, `| (1, 8) |`.
      .replace(/^\|?\s*[(（](?=[^)）]*$)/, "")
      .replace(/^([^(（]*)[)）]\s*\|?$/, "$1")
      .trim()
  );
}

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

const rowPattern = /<tr\b[^>]*>([\s\S]*?)(?=<\/?(?:tr|table|tbody|thead|tfoot)\b|$)/gi;
const cellPattern = /<t[dh]\b[^>]*>([\s\S]*?)(?=<\/?t[dhr]\b|$)/gi;
const entities: Readonly<Record<string, string>> = {
  nbsp: " ",
  amp: "&",
  lt: "<",
  gt: ">",
  quot: '"',
  ensp: " ",
  emsp: " ",
};

/** Gives one tab-separated line per row, at its line number if possible. Undefined if there is no HTML table. */
export function htmlTablesToText(text: string): string | undefined {
  if (!/<t[dh]\b/i.test(text) || !/^\s*</.test(text)) return undefined;
  const lines: string[] = [];
  let read = 0;
  let line = 0;
  for (const { 1: row = "", index } of text.matchAll(rowPattern)) {
    line += text.slice(read, index).split("\n").length - 1;
    read = index;
    lines[Math.max(line, lines.length)] = [...row.matchAll(cellPattern)]
      .map(([, cell = ""]) => htmlToPlainText(cell))
      .join("\t");
  }
  return Array.from(lines, (line = "") => line).join("\n");
}

/** A `<` that is never closed takes the rest of the cell, so that no later one searches it again. */
const tagOrRest = /<(?:script|style)\b[\s\S]*?<\/(?:script|style)>|<[^>]*>?/gi;

function htmlToPlainText(cell: string): string {
  return cell
    .replace(tagOrRest, (text) => (text.endsWith(">") ? " " : text))
    .replace(/&#(x?)([\da-f]{1,6});/gi, (_, x: string, code: string) => {
      const point = Number.parseInt(code, x ? 16 : 10);
      return point <= 0x10ffff ? String.fromCodePoint(point) : " ";
    })
    .replace(/&(\w+);/g, (entity, name: string) => entities[name] ?? entity)
    .replace(/\s+/g, " ")
    .trim();
}
