import { maxOf } from "../../trace/lists.ts";
import type { Style } from "../style.ts";
import { widestWord, widthOf, wrap, wrapCell, wrapLabel } from "../text-width.ts";
import { dropShortOnlyRows, type HeaderJoiner, mergeEqualColumns, shortenCells, sliceColumns } from "./columns.ts";
import type { ElectionTable, ElectionTableCell, ElectionTableRow } from "./table.ts";

type TextStyle = Pick<Style, "chalk" | "width">;

/** Longer labels are wrapped, so that they do not push the cells far to the right. */
const maxLabelWidth = 30;
const minLabelWidth = 12;
/** Before a cell: one space, plus room for the `*` that marks a change. */
const margin = 2;

interface TableLayout {
  readonly electionTable: ElectionTable;
  readonly gap: 1 | 2;
  /** Explains the abbreviations in the cells. */
  readonly legend?: string | undefined;
  readonly maxHeadWidth?: number;
  /** Gives the labels less room, so that no count continues on the next line. */
  readonly keepsCountsWhole?: true;
}

/** The lines of a drawn table. A row can take several lines. */
export interface DrawnTable {
  /** Explains the abbreviations in the cells. */
  readonly legend: readonly string[];
  readonly head: readonly string[];
  readonly rows: readonly (readonly string[])[];
}

export function linesOf({ legend, head, rows }: DrawnTable): string[] {
  return [...legend, ...head, ...rows.flat()];
}

/** To fit the terminal, tries smaller gaps, abbreviated cells and merged columns, and last splits the table. */
export function drawElectionTable(electionTable: ElectionTable, join: HeaderJoiner, style: TextStyle): DrawnTable[] {
  const withoutExtraRows = dropShortOnlyRows(electionTable);
  const { tight, narrow, short, shortest } = electionTable.legends ?? {};
  const adjacentMerged = mergeEqualColumns(electionTable, join, true);
  const allMerged = mergeEqualColumns(electionTable, join, false);
  const mergedWithoutExtraRows = mergeEqualColumns(withoutExtraRows, join, false);
  // First try the layouts that show each vote in full, as `(1, 8)` or `(1,8)`.
  const complete = [
    ...withGapVariants(withoutExtraRows),
    ...withGapVariants(shortenCells(withoutExtraRows, "tight"), tight),
  ];
  const best = drawShortestLayout(complete.flatMap(withCountVariants), style);
  if (best) return [best];
  const candidates: TableLayout[] = [
    ...(narrow === undefined ? [] : withGapVariants(shortenCells(withoutExtraRows, "narrow"), narrow)),
    ...withGapVariants(shortenCells(electionTable, "short"), short),
    { electionTable: adjacentMerged, gap: margin },
    { electionTable: shortenCells(adjacentMerged, "short"), gap: margin, legend: short },
    { electionTable: allMerged, gap: margin },
    ...(narrow === undefined
      ? []
      : [{ electionTable: shortenCells(allMerged, "narrow"), gap: margin, legend: narrow } as const]),
    { electionTable: shortenCells(allMerged, "short"), gap: margin, legend: short },
    ...withGapVariants(shortenCells(electionTable, "shortest"), shortest),
    { electionTable: mergedWithoutExtraRows, gap: margin },
    ...(narrow === undefined ? [] : withGapVariants(shortenCells(mergedWithoutExtraRows, "narrow"), narrow)),
    { electionTable: shortenCells(mergedWithoutExtraRows, "short"), gap: margin, legend: short },
  ];
  const fitting = candidates.find((candidate) => requiredWidth(candidate) <= style.width);
  const drawn = fitting && drawShortestLayout(withCountVariants(fitting), style);
  if (drawn) return [drawn];
  const wide = candidates.at(-1)?.electionTable ?? electionTable;
  // The heading of a merged column lists many servers, and can be wider than the terminal.
  const maxHeadWidth = Math.max(minLabelWidth, style.width - requiredLabelWidth(wide) - margin - countWidth(wide));
  const part = (from: number, to: number): TableLayout => ({
    electionTable: sliceColumns(wide, from, to),
    gap: margin,
    maxHeadWidth,
  });
  const parts: DrawnTable[] = [];
  for (let from = 0; from < wide.columns.length; ) {
    let to = from + 1;
    while (to < wide.columns.length && requiredWidth(part(from, to + 1)) <= style.width) to++;
    parts.push(drawLayout(part(from, to), style));
    from = to;
  }
  return parts;
}

/**
 * Draws the fitting layout with the fewest lines. The first one has the most readable cells, so abbreviated cells win
 * only if they save at least two lines.
 */
function drawShortestLayout(candidates: readonly TableLayout[], style: TextStyle): DrawnTable | undefined {
  let best: { readonly drawn: DrawnTable; readonly cost: number } | undefined;
  for (const candidate of candidates.filter((one) => requiredWidth(one) <= style.width)) {
    const drawn = drawLayout(candidate, style);
    const cost = linesOf(drawn).length + (candidate.electionTable === candidates[0]?.electionTable ? 0 : 1);
    if (!best || cost < best.cost) best = { drawn, cost };
  }
  return best?.drawn;
}

function withCountVariants(layout: TableLayout): TableLayout[] {
  return [{ ...layout, keepsCountsWhole: true }, layout];
}

/** Offers a gap of one space only if neighbouring cells would not run together. */
function withGapVariants(electionTable: ElectionTable, legend?: string): TableLayout[] {
  const widths = columnWidths({ electionTable, gap: margin });
  const hasRoom = electionTable.rows.every(({ cells }) =>
    cells.every(({ text, tight, changed }, at) => {
      // The `*` of a changed vote is in the gap, so it needs spare room in the cell to its left.
      const isApart = at === 0 || !changed || widthOf(cells[at - 1]?.text ?? "") < (widths[at - 1] ?? 0);
      return isApart && (tight !== undefined || !text.includes(" "));
    }),
  );
  return [{ electionTable, gap: margin, legend }, ...(hasRoom ? [{ electionTable, gap: 1, legend } as const] : [])];
}

function headLines({ electionTable, maxHeadWidth }: TableLayout): string[][] {
  return electionTable.columns.map((head) => (maxHeadWidth === undefined ? [head] : wrapCell(head, maxHeadWidth)));
}

function columnWidths(candidate: TableLayout): number[] {
  return headLines(candidate).map((head, column) =>
    maxOf([...head, ...candidate.electionTable.rows.map(({ cells }) => cells[column]?.text ?? "")].map(widthOf)),
  );
}

function countWidth({ counts, rows }: ElectionTable, gap = margin, isWhole = false): number {
  if (counts === undefined) return 0;
  const texts = rows.flatMap(({ count = "" }) => wrapCount(count, isWhole ? Number.POSITIVE_INFINITY : 0));
  return gap + maxOf([counts, ...texts].map(widthOf));
}

/** Breaks only between two candidates. */
function wrapCount(count: string, width: number): string[] {
  const lines: string[] = [];
  for (const item of count.split(/(?<=,) /)) {
    const joined = `${lines.at(-1)} ${item}`;
    if (lines.length > 0 && widthOf(joined) <= width) lines[lines.length - 1] = joined;
    else lines.push(item);
  }
  return lines;
}

function cellsWidth(candidate: TableLayout): number {
  return columnWidths(candidate).reduce((sum, width) => sum + width + candidate.gap, 0);
}

/** The width of everything except the labels. */
function bodyWidth(candidate: TableLayout): number {
  const { electionTable, gap, keepsCountsWhole } = candidate;
  return cellsWidth(candidate) + countWidth(electionTable, gap, keepsCountsWhole);
}

function requiredWidth(candidate: TableLayout): number {
  return requiredLabelWidth(candidate.electionTable) + bodyWidth(candidate);
}

function requiredLabelWidth(electionTable: ElectionTable): number {
  const { rows } = electionTable;
  const words = rows.flatMap((row) => (row.cells.length > 0 ? [indentOf(row).length + widestWord(row.label)] : []));
  const least = Math.min(Math.max(minLabelWidth, maxOf(words)), maxLabelWidth);
  return Math.min(labelWidth(electionTable), least);
}

function labelWidth({ rows }: ElectionTable): number {
  const widths = rows.flatMap((row) => (row.cells.length > 0 ? [indentOf(row).length + widthOf(row.label)] : []));
  return Math.min(maxLabelWidth, Math.max(0, maxOf(widths)));
}

function indentOf({ within }: ElectionTableRow): string {
  return within ? "   " : " ";
}

function drawLayout(candidate: TableLayout, { chalk, width }: TextStyle): DrawnTable {
  const { electionTable, gap, legend } = candidate;
  const widths = columnWidths(candidate);
  const labels = Math.min(
    labelWidth(electionTable) + margin - gap,
    Math.max(minLabelWidth, width - bodyWidth(candidate)),
  );
  const pad = (text: string, to: number) => text + " ".repeat(Math.max(0, to - widthOf(text)));
  const spaces = " ".repeat(gap);
  const countsStart = labels + cellsWidth(candidate) + gap;
  const heads = headLines(candidate);
  const head = Array.from({ length: Math.max(1, ...heads.map(({ length }) => length)) }, (_, line) => {
    const columns = heads.map((texts, column) => spaces + pad(texts[line] ?? "", widths[column] ?? 0));
    const counts = electionTable.counts === undefined || line > 0 ? "" : spaces + electionTable.counts;
    return chalk.dim(`${" ".repeat(labels)}${columns.join("")}${counts}`.trimEnd());
  });
  const rows = electionTable.rows.map((row) => {
    const indent = indentOf(row);
    if (row.cells.length === 0) return wrap(row.label, width - indent.length).map((line) => indent + line);
    // With a gap of one space, the label could touch the `*` that marks a changed vote.
    const wrapped = wrapLabel(row.label, labels - indent.length - (margin - gap));
    // A label that needs too many lines goes above the cells, at full width.
    const above = wrapped.length > (row.isNumbered ? 1 : 2) ? wrap(row.label, width - indent.length) : [];
    const [first = "", ...rest] = above.length > 0 ? [] : wrapped;
    const cells = row.cells.map((cell, column) => {
      const mark = cell.changed ? chalk.yellow.bold("*") : " ";
      const space = " ".repeat(gap - 1);
      return `${space}${mark}${colourCell(cell, chalk)}${" ".repeat(Math.max(0, (widths[column] ?? 0) - widthOf(cell.text)))}`;
    });
    const colourCount = (text: string) => (row.decides ? chalk.green(text) : text);
    const [count = "", ...moreCounts] = row.count ? wrapCount(row.count, width - countsStart).map(colourCount) : [];
    const line = `${pad(indent + first, labels)}${cells.join("")}${spaces}${count}`;
    const below = Array.from({ length: Math.max(rest.length, moreCounts.length) }, (_, at) => {
      return pad(indent + (rest[at] ?? ""), countsStart) + (moreCounts[at] ?? "");
    });
    return [...above.map((text) => indent + text), ...[line, ...below].map((text) => text.trimEnd())];
  });
  return { legend: legend === undefined ? [] : wrap(legend, width), head, rows };
}

function colourCell({ text, tone, changed }: ElectionTableCell, chalk: Style["chalk"]): string {
  if (changed) return chalk.yellow.bold(text);
  if (tone === "leads") return chalk.green.bold(text);
  if (tone === "gone") return chalk.red(text);
  return tone === "same" ? chalk.dim(text) : text;
}
