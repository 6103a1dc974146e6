/** Fits the columns of a table with borders into the terminal's width. */
import type { CellLine, Table } from "../document.ts";
import { minCellWidth, widthOf } from "../text-width.ts";

/** Between two items that share a line in the flexible column. */
export const itemGap = "   ";
const minFlexible = 12;

export interface FittedTable {
  readonly table: Table;
  readonly widths: readonly number[];
  /** Whether the cells use their short texts. */
  readonly isShort: boolean;
}

/** Tries in turn: merging two columns, the short texts, shrinking the flexible column, and shrinking all columns. */
export function fitTable(whole: Table, width: number): FittedTable {
  const table = mergeColumnsIfNeeded(whole, width);
  const isShort = totalWidth(columnWidths(table, false)) > width;
  const widths = columnWidths(table, isShort);
  const { flexible } = table;
  const natural = flexible === undefined ? undefined : widths[flexible];
  if (flexible !== undefined && natural !== undefined) {
    const room = width - (totalWidth(widths) - natural);
    widths[flexible] = flexibleColumnWidth(table, flexible, room, natural);
  }
  narrowColumns(widths, table, isShort, width);
  return { table, widths, isShort };
}

export function textOf(line: CellLine, short: boolean): string {
  return short ? (line.short ?? line.text) : line.text;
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
  const perLine = Math.min(maxLines, Math.floor((room + itemGap.length) / (natural + itemGap.length)));
  return Math.max(natural, perLine * (natural + itemGap.length) - itemGap.length);
}

function widthAfterLineBreaks(table: Table, column: number): number {
  const parts = table.rows.flatMap((row) =>
    (row[column] ?? []).map(({ text, breakAt = 0 }) =>
      Math.max(widthOf(text.slice(0, breakAt)), widthOf(text.slice(breakAt)) + (breakAt ? 1 : 0)),
    ),
  );
  return Math.max(widthOf(table.head[column] ?? ""), ...parts);
}
