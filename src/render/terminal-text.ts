import CliTable from "cli-table3";
import type { Block, Cell, CellLine, Table } from "./document.ts";
import { drawElectionTable, linesOf } from "./election-table/text.ts";
import type { Style } from "./style.ts";
import { minCellWidth, widthOf, wrap, wrapCell } from "./text-width.ts";

export function blocksToText(blocks: readonly Block[], style: Style): string {
  return `${renderEachBlock(blocks, style).join("\n")}\n`;
}

/** The text of `blocksToText`, in pieces of whole lines. */
export interface TableParts {
  /** The first sentence, which names the winner. */
  readonly headline: string;
  readonly legend: string;
  /** Explains shortened cells. An empty line separates it from `legend`. */
  readonly abbreviations: string;
  readonly columnHeadings: string;
  readonly rows: readonly string[];
  /** The text below the election table, starting with an empty line. It includes the columns that did not fit. */
  readonly footer: string;
}

/** Returns undefined if there is no election table. */
export function blocksToTableParts(blocks: readonly Block[], style: Style): TableParts | undefined {
  const at = blocks.findIndex(({ kind }) => kind === "election-table");
  const block = blocks[at];
  if (block?.kind !== "election-table") return undefined;
  const [table, ...otherColumns] = drawElectionTable(block.electionTable, block.join, style);
  if (!table) return undefined;
  const texts = renderEachBlock(blocks, style);
  const above = texts.slice(0, at);
  const toText = (lines: readonly string[]) => lines.map((line) => `${line}\n`).join("");
  return {
    headline: toText(above.slice(0, 1)),
    legend: toText(above.slice(1)),
    abbreviations: toText(table.legend),
    columnHeadings: toText(table.head),
    rows: table.rows.map(toText),
    footer: toText([...otherColumns.flatMap((part) => ["", ...linesOf(part)]), ...texts.slice(at + 1)]),
  };
}

/** A block's text starts with the empty line before it, if any, and has no final line break. */
function renderEachBlock(blocks: readonly Block[], style: Style): string[] {
  const texts: string[] = [];
  let previous: Block | undefined;
  let labelWidth = 0;
  for (const [at, written] of blocks.entries()) {
    const block = style.ascii && "text" in written ? { ...written, text: toAscii(written.text) } : written;
    let text: string;
    if (block.kind === "entry") {
      if (previous?.kind !== "entry") labelWidth = widestLabel(blocks, at);
      text = block.step === undefined ? entryText(block, labelWidth, style) : numberedItemText(block, style);
    } else text = blockText(block, style);
    texts.push(previous && gapBefore(block, previous) ? `\n${text}` : text);
    previous = block;
  }
  return texts;
}

const asciiReplacements: Readonly<Record<string, string>> = { "…": "...", "×": "x", "§": "section " };

function toAscii(text: string): string {
  return text.replace(/[…×§]/g, (sign) => asciiReplacements[sign] ?? sign);
}

function gapBefore(block: Block, previous: Block): boolean {
  if (block.kind === "table" || block.kind === "election-table") return previous.kind !== "subheading";
  if (block.kind === "line")
    return previous.kind === "table" || previous.kind === "election-table" || previous.kind === "entry";
  if (block.kind === "entry")
    return previous.kind === "line" || previous.kind === "table" || previous.kind === "election-table";
  if (block.kind === "command") return previous.kind !== "entry";
  return !(block.kind === "subheading" && previous.kind === "entry");
}

type Entry = Extract<Block, { kind: "entry" }>;

function widestLabel(blocks: readonly Block[], from: number): number {
  let widest = 0;
  for (let at = from; at < blocks.length; at++) {
    const block = blocks[at];
    if (block?.kind !== "entry") break;
    widest = Math.max(widest, widthOf(block.label ?? ""));
  }
  return widest;
}

function entryText({ label, text, note, whole, isMarked }: Entry, labelWidth: number, { chalk, width }: Style): string {
  const padding = " ".repeat(labelWidth - widthOf(label ?? "") + indent.length);
  const start = label === undefined ? indent : `${indent}${chalk.bold(label)}${padding}`;
  const hang = " ".repeat(label === undefined ? indent.length : 2 * indent.length + labelWidth);
  const marked = isMarked ? `* ${text}` : text;
  const [first = "", ...rest] = whole ? [marked] : wrap(marked, width - hang.length);
  const notes = note === undefined ? [] : wrap(note, width - hang.length).map((line) => hang + chalk.dim(line));
  return [start + first, ...rest.map((line) => hang + line), ...notes].join("\n");
}

function numberedItemText({ step, text }: Entry, { width }: Style): string {
  const marker = `${indent}${indent}${step}. `;
  return marker + wrap(text, width - marker.length).join(`\n${" ".repeat(marker.length)}`);
}

function blockText(block: Exclude<Block, Entry>, { chalk, width, ascii }: Style): string {
  switch (block.kind) {
    case "title": {
      const note = block.note === undefined ? [] : wrap(block.note, width);
      return [chalk.bold(block.text), ...note].join("\n");
    }
    case "heading": {
      const [first = "", ...rest] = wrap(block.text, width);
      const note = block.note && widthOf(first) + widthOf(block.note) + 2 <= width ? `  ${chalk.dim(block.note)}` : "";
      return [chalk.bold(first) + note, ...rest.map((line) => chalk.bold(line))].join("\n");
    }
    case "subheading": {
      const { text, note = "" } = block;
      if (widthOf(text) + widthOf(note) + 2 <= width) return `${chalk.bold(text)}  ${chalk.dim(note)}`.trimEnd();
      return [chalk.bold(text), ...wrap(note, width).map((part) => chalk.dim(part))].join("\n");
    }
    case "command":
      return indent + block.text;
    case "table":
      return tableText(block.table, { chalk, width, ascii });
    case "election-table":
      return drawElectionTable(block.electionTable, block.join, { chalk, width })
        .map((part) => linesOf(part).join("\n"))
        .join("\n\n");
    case "line": {
      const tone = { strong: chalk.bold, quiet: chalk.dim, bad: chalk.red };
      const color = block.tone ? tone[block.tone] : (text: string) => text;
      return wrap(block.text, width)
        .map((text) => color(text))
        .join("\n");
    }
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

type TableStyle = Pick<Style, "chalk" | "width" | "ascii">;

function addMarks(table: Table): Table {
  const markCell = (cell: Cell) => cell.map((line) => (line.isMarked ? { ...line, text: `*${line.text}` } : line));
  return { ...table, rows: table.rows.map((row) => row.map(markCell)) };
}

function tableText(whole: Table, style: TableStyle): string {
  const table = mergeColumnsIfNeeded(addMarks(whole), style.width);
  const full = columnWidths(table, false);
  const short = columnWidths(table, true);
  const useShort = totalWidth(full) > style.width;
  const widths = useShort ? short : full;
  const { flexible } = table;
  const room = flexible === undefined ? 0 : style.width - (totalWidth(widths) - (widths[flexible] ?? 0));
  if (flexible !== undefined) widths[flexible] = flexibleColumnWidth(table, flexible, room, widths[flexible] ?? 0);
  narrowColumns(widths, table, useShort, style.width);
  const heads = table.head.map((text, column) => wrapCell(text, widths[column] ?? 0));
  const cliTable = new CliTable({
    head: heads.map((lines) => lines.map((text) => style.chalk.dim(text)).join("\n")),
    style: { head: [], border: [], "padding-left": 1, "padding-right": 1 },
    chars: style.ascii ? asciiBox : {},
  });
  const item = flexible === undefined ? 0 : longestLineWidth(table, flexible);
  for (const row of table.rows) {
    cliTable.push(
      row.map((cell, column) => {
        const width = widths[column] ?? 0;
        return column === flexible ? packCell(cell, item, width, style) : cellText(cell, width, style, useShort);
      }),
    );
  }
  return removeRowSeparators(cliTable.toString(), Math.max(1, ...heads.map((lines) => lines.length)));
}

/** Shrinks the widest of `widths` until the table fits. No column becomes narrower than its longest word. */
function narrowColumns(widths: number[], table: Table, short: boolean, width: number): void {
  if (totalWidth(widths) <= width) return;
  const least = widths.map((_, column) => minColumnWidth(table, column, short));
  while (totalWidth(widths) > width) {
    const wide = widths.map((own, column) => (own > (least[column] ?? 0) ? own : 0));
    const widest = Math.max(...wide);
    if (widest === 0) return;
    widths[wide.indexOf(widest)] = widest - 1;
  }
}

function minColumnWidth({ head, rows }: Table, column: number, short: boolean): number {
  const texts = rows.flatMap((row) => (row[column] ?? []).map((line) => textOf(line, short)));
  return Math.max(minCellWidth(head[column] ?? ""), ...texts.map(minCellWidth));
}

function mergeColumnsIfNeeded(table: Table, width: number): Table {
  const { flexible, joins } = table;
  if (flexible === undefined || joins === undefined) return table;
  const widths = columnWidths(table, true);
  widths[flexible] = Math.min(widths[flexible] ?? 0, widthAfterLineBreaks(table, flexible));
  if (totalWidth(widths) <= width) return table;
  const { column, into, marked } = joins;
  const room = marked ? " " : "";
  const without = <T>(cells: readonly T[]) => cells.filter((_, at) => at !== column);
  const head = table.head.map((text, at) => (at === into ? joins.head : text));
  const rows = table.rows.map((row) => {
    const above = (row[column] ?? []).filter(({ text }) => text !== "" && text !== row[into]?.[0]?.text.trim());
    const joined = [...above.map((line) => ({ ...line, text: room + line.text })), ...(row[into] ?? [])];
    return without(row.map((cell, at) => (at === into ? joined : cell)));
  });
  return { head: without(head), rows, flexible: flexible - (column < flexible ? 1 : 0) };
}

function removeRowSeparators(table: string, headLines: number): string {
  const lines = table.split("\n");
  const below = headLines + 1;
  const rule = lines[below];
  return lines.filter((line, at) => at <= below || at === lines.length - 1 || line !== rule).join("\n");
}

function totalWidth(widths: readonly number[]): number {
  return widths.reduce((sum, width) => sum + width + 3, 1);
}

function columnWidths(table: Table, short: boolean): number[] {
  return table.head.map((head, column) =>
    Math.max(
      widthOf(head),
      ...table.rows.map((row) => Math.max(0, ...(row[column] ?? []).map((line) => widthOf(textOf(line, short))))),
    ),
  );
}

/** `room` is what the other columns leave free, and `natural` is the width of the column's longest line. */
function flexibleColumnWidth(table: Table, column: number, room: number, natural: number): number {
  // Shrinking this column alone cannot make the table fit.
  if (room < minFlexible) return natural;
  if (room < natural) {
    return Math.max(
      Math.min(room, widthAfterLineBreaks(table, column)),
      minFlexible,
      minColumnWidth(table, column, false),
    );
  }
  const maxLines = Math.max(1, ...table.rows.map((row) => row[column]?.length ?? 0));
  const perLine = Math.min(maxLines, Math.floor((room + gap.length) / (natural + gap.length)));
  return Math.max(natural, perLine * (natural + gap.length) - gap.length);
}

function widthAfterLineBreaks(table: Table, column: number): number {
  const parts = table.rows.flatMap((row) =>
    (row[column] ?? []).map(({ text, breakAt = 0 }) =>
      Math.max(widthOf(text.slice(0, breakAt)), widthOf(text.slice(breakAt)) + (breakAt ? 1 : 0)),
    ),
  );
  return Math.max(widthOf(table.head[column] ?? ""), ...parts);
}

const minFlexible = 12;
const indent = "  ";
const gap = "   ";

function longestLineWidth(table: Table, column: number): number {
  return Math.max(0, ...table.rows.flatMap((row) => (row[column] ?? []).map((line) => widthOf(line.text))));
}

/** The items of a cell go side by side if `width` allows. */
function packCell(cell: Cell, lineWidth: number, width: number, style: TableStyle): string {
  if (lineWidth > width) return cell.map((line) => wrapLine(line, width, style)).join("\n");
  const perLine = Math.max(1, Math.floor((width + gap.length) / (lineWidth + gap.length)));
  const lines: string[] = [];
  for (let at = 0; at < cell.length; at += perLine) {
    const items = cell.slice(at, at + perLine).map((line, place, all) => {
      const padding = place < all.length - 1 ? " ".repeat(lineWidth - widthOf(line.text)) : "";
      return colourLine(line, line.text, style) + padding;
    });
    lines.push(items.join(gap));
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

function textOf(line: CellLine, short: boolean): string {
  return short ? (line.short ?? line.text) : line.text;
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
