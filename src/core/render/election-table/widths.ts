/** Measures an election table as terminal text. All widths are in character cells. */
import { maxOf } from "../../lists.ts";
import { widestWord, widthOf, wrapCell } from "../text-width.ts";
import type { ElectionTable, ElectionTableRow } from "./table.ts";

/** Before a cell: one space, plus room for the `*` that marks a change. */
export const wideGap = 2;
/** Longer labels are wrapped, so that they do not push the cells far to the right. */
const maxLabelWidth = 30;
const minLabelWidth = 12;

/** One way to draw a table. The cells of `table` are already abbreviated or merged. */
export interface TableLayout {
  readonly table: ElectionTable;
  /** The spaces before each cell. */
  readonly gap: 1 | 2;
  /** Explains the abbreviations in the cells. */
  readonly legend?: string | undefined;
  /** Explains zxids that are written without their epoch. */
  readonly epochLegend?: string;
  /** The votes are written in full, but without spaces. */
  readonly isTight?: true;
  /** Longer column headings are wrapped. */
  readonly maxHeadWidth?: number;
  /** Gives the labels less room, so that no count takes more lines than this. */
  readonly maxCountLines?: number;
}

export interface Columns {
  readonly labelWidth: number;
  /** Without the gaps. */
  readonly cellWidths: readonly number[];
  readonly gap: number;
  /** Where the votes column begins. */
  readonly countsStart: number;
}

/** The labels get the room that the cells and the counts leave in `width`. */
export function measureColumns(layout: TableLayout, width: number): Columns {
  const { table, gap } = layout;
  const wanted = widestLabel(table) + wideGap - gap;
  const labelWidth = Math.min(wanted, Math.max(minLabelWidth, width - bodyWidth(layout)));
  return { labelWidth, cellWidths: measureCells(layout), gap, countsStart: labelWidth + allCellsWidth(layout) + gap };
}

/** The least width in which no label breaks inside a word. */
export function requiredWidth(layout: TableLayout): number {
  return requiredLabelWidth(layout.table) + bodyWidth(layout);
}

/** The heading of a merged column lists many servers, and can be wider than the terminal. */
export function measureMaxHeadWidth(table: ElectionTable, width: number): number {
  return Math.max(minLabelWidth, width - requiredLabelWidth(table) - wideGap - countWidth({ table, gap: wideGap }));
}

export function measureCells(layout: TableLayout): number[] {
  return headLines(layout).map((head, column) =>
    maxOf([...head, ...layout.table.rows.map(({ cells }) => cells[column]?.text ?? "")].map(widthOf)),
  );
}

export function headLines({ table, maxHeadWidth }: TableLayout): string[][] {
  return table.columns.map((head) => (maxHeadWidth === undefined ? [head] : wrapCell(head, maxHeadWidth)));
}

export function indentOf({ isIndented }: ElectionTableRow): string {
  return isIndented ? "   " : " ";
}

/** The comma in "S2：3 票，过半" is within one candidate's count. */
const betweenCandidates = /(?<=, )|(?<=，)(?![过過])/;

/** Breaks only between two candidates. */
export function wrapCount(count: string, width: number): string[] {
  const lines: string[] = [];
  for (const item of count.split(betweenCandidates)) {
    const joined = `${lines.at(-1)}${item}`;
    if (lines.length > 0 && widthOf(joined.trimEnd()) <= width) lines[lines.length - 1] = joined;
    else lines.push(item);
  }
  return lines.map((line) => line.trimEnd());
}

/** The width of everything except the labels. */
function bodyWidth(layout: TableLayout): number {
  return allCellsWidth(layout) + countWidth(layout);
}

function allCellsWidth(layout: TableLayout): number {
  return measureCells(layout).reduce((sum, width) => sum + width + layout.gap, 0);
}

function countWidth({ table, gap, maxCountLines = Number.POSITIVE_INFINITY }: TableLayout): number {
  if (table.votesHeading === undefined) return 0;
  const widths = table.rows.map(({ count = "" }) => requiredCountWidth(count, maxCountLines));
  return gap + maxOf([widthOf(table.votesHeading), ...widths]);
}

function requiredCountWidth(count: string, maxLines: number): number {
  if (maxLines === 1) return widthOf(count);
  let width = maxOf(wrapCount(count, 0).map(widthOf));
  while (wrapCount(count, width).length > maxLines) width++;
  return width;
}

function requiredLabelWidth(table: ElectionTable): number {
  const words = rowsWithCells(table).map((row) => indentOf(row).length + widestWord(row.label));
  return Math.min(widestLabel(table), Math.max(minLabelWidth, maxOf(words)));
}

function widestLabel(table: ElectionTable): number {
  const widths = rowsWithCells(table).map((row) => indentOf(row).length + widthOf(row.label));
  return Math.min(maxLabelWidth, Math.max(0, maxOf(widths)));
}

/** The label of a row without cells has the whole line. */
function rowsWithCells({ rows }: ElectionTable): ElectionTableRow[] {
  return rows.filter(({ cells }) => cells.length > 0);
}
