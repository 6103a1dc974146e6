/** Draws a table with borders, such as those of `--messages` and `compare`, as terminal text. */
import CliTable from "cli-table3";
import type { Cell, CellLine, Table } from "../document.ts";
import type { Style } from "../style.ts";
import { widthOf, wrapCell } from "../text-width.ts";
import { fitTable, itemGap, textOf } from "./widths.ts";

type TableStyle = Pick<Style, "chalk" | "width" | "ascii">;

/** For the rest of a line that is broken at `breakAt`. */
const indent = "  ";

export function drawBoxTable(whole: Table, style: TableStyle): string {
  const { table, widths, isShort } = fitTable(addMarks(whole), style.width);
  const { flexible } = table;
  const heads = table.head.map((text, column) => wrapCell(text, widths[column] ?? 0));
  const cliTable = new CliTable({
    head: heads.map((lines) => lines.map((text) => style.chalk.dim(text)).join("\n")),
    style: { head: [], border: [], "padding-left": 1, "padding-right": 1 },
    chars: style.ascii ? asciiBox : {},
  });
  const itemWidth = flexible === undefined ? 0 : longestLineWidth(table, flexible);
  for (const row of table.rows) {
    const texts = row.map((cell, column) => {
      const width = widths[column] ?? 0;
      return column === flexible ? packCell(cell, itemWidth, width, style) : cellText(cell, width, style, isShort);
    });
    cliTable.push(...splitTallRow(texts));
  }
  return removeRowSeparators(cliTable.toString(), Math.max(1, ...heads.map((lines) => lines.length)));
}

/** The time that cli-table3 needs grows with the cube of a cell's height, and a livelock can give a cell thousands of lines. */
const maxRowLines = 8;

/** The parts look like one row, because no rules are drawn between rows. */
function splitTallRow(texts: readonly string[]): string[][] {
  const cells = texts.map((text) => text.split("\n"));
  const height = Math.max(...cells.map((lines) => lines.length));
  const rows: string[][] = [];
  for (let top = 0; top < height; top += maxRowLines) {
    rows.push(cells.map((lines) => lines.slice(top, top + maxRowLines).join("\n")));
  }
  return rows;
}

function addMarks(table: Table): Table {
  const markCell = (cell: Cell) => cell.map((line) => (line.isMarked ? { ...line, text: `*${line.text}` } : line));
  return { ...table, rows: table.rows.map((row) => row.map(markCell)) };
}

function removeRowSeparators(table: string, headLines: number): string {
  const lines = table.split("\n");
  const below = headLines + 1;
  const rule = lines[below];
  return lines.filter((line, at) => at <= below || at === lines.length - 1 || line !== rule).join("\n");
}

function longestLineWidth(table: Table, column: number): number {
  return Math.max(0, ...table.rows.flatMap((row) => (row[column] ?? []).map((line) => widthOf(line.text))));
}

/** The items of a cell go side by side if `width` allows. */
function packCell(cell: Cell, lineWidth: number, width: number, style: TableStyle): string {
  if (lineWidth > width) return cell.map((line) => wrapLine(line, width, style)).join("\n");
  const perLine = Math.max(1, Math.floor((width + itemGap.length) / (lineWidth + itemGap.length)));
  const lines: string[] = [];
  for (let at = 0; at < cell.length; at += perLine) {
    const items = cell.slice(at, at + perLine).map((line, place, all) => {
      const padding = place < all.length - 1 ? " ".repeat(lineWidth - widthOf(line.text)) : "";
      return colourLine(line, line.text, style) + padding;
    });
    lines.push(items.join(itemGap));
  }
  return lines.join("\n");
}

function wrapLine(line: CellLine, width: number, style: TableStyle): string {
  const { text, breakAt } = line;
  if (widthOf(text) <= width) return colourLine(line, text, style);
  const [first, rest] = breakAt === undefined ? ["", text] : [text.slice(0, breakAt), text.slice(breakAt).trim()];
  const room = width - (first ? indent.length : 0);
  const parts = wrapCell(rest, room).map((part) => (first ? indent : "") + part);
  return (first ? [first, ...parts] : parts).map((part) => colourLine(line, part, style)).join("\n");
}

function cellText(cell: Cell, width: number, style: TableStyle, short: boolean): string {
  const lines = cell.flatMap((line) =>
    wrapCell(textOf(line, short), width).map((text) => colourLine(line, text, style)),
  );
  return lines.join("\n");
}

function colourLine({ tone }: CellLine, text: string, { chalk }: TableStyle): string {
  switch (tone) {
    case "won":
    case "quorum":
      return chalk.green(text);
    case "lost":
      return chalk.dim(text);
    case "changed":
      return chalk.yellow.bold(text);
    default:
      return text;
  }
}

const asciiBox = {
  top: "-",
  "top-mid": "+",
  "top-left": "+",
  "top-right": "+",
  bottom: "-",
  "bottom-mid": "+",
  "bottom-left": "+",
  "bottom-right": "+",
  left: "|",
  "left-mid": "+",
  mid: "-",
  "mid-mid": "+",
  right: "|",
  "right-mid": "+",
  middle: "|",
};
