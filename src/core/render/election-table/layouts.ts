/** The ways to fit an election table into a terminal, from the most readable to the narrowest. */
import { widthOf } from "../text-width.ts";
import { dropShortOnlyRows, type HeaderJoiner, mergeEqualColumns, shortenCells, sliceColumns } from "./columns.ts";
import type { CellForm, ElectionTable } from "./table.ts";
import { measureCells, measureMaxHeadWidth, requiredWidth, type TableLayout, wideGap, wrapCount } from "./widths.ts";

/** The layouts that fit in `width` and show each vote in full, as `(1, 8)` or `(1,8)`. */
export function findFullLayouts(table: ElectionTable, width: number): TableLayout[] {
  const plain = dropShortOnlyRows(table);
  const tight: TableLayout = { ...abbreviate(plain, "tight"), isTight: true };
  const layouts = [asItIs(plain), tight].flatMap(withGapVariants).flatMap(withCountVariants);
  return layouts.filter((layout) => requiredWidth(layout) <= width);
}

/** Like `findFullLayouts`, but with `(1, 2000)` for `(1, 1:2000)`, which reads better than the abbreviation `S1`. */
export function findLayoutsWithoutEpochs(table: ElectionTable, width: number): TableLayout[] {
  return layOutWithoutEpochs(table, (one) => findFullLayouts(one, width));
}

function layOutWithoutEpochs(table: ElectionTable, layOut: (table: ElectionTable) => TableLayout[]): TableLayout[] {
  const { epochLegend } = table;
  if (epochLegend === undefined) return [];
  const rows = table.rows.map((row) => ({
    ...row,
    cells: row.cells.map((cell) => ({ ...cell, ...cell.withoutEpoch })),
  }));
  return layOut({ ...table, rows }).map((layout) => ({ ...layout, epochLegend }));
}

/** The variants of the first layout that fits in `width`, by abbreviating cells or merging equal columns. */
export function findAbbreviatedLayouts(table: ElectionTable, join: HeaderJoiner, width: number): TableLayout[] {
  const plain = dropShortOnlyRows(table);
  const adjacentMerged = mergeEqualColumns(table, join, true);
  const allMerged = mergeEqualColumns(table, join, false);
  const plainMerged = mergeEqualColumns(plain, join, false);
  // Without followers, the narrow form abbreviates nothing more than the tight one.
  const narrow = (one: ElectionTable) => (table.legends?.narrow === undefined ? [] : [abbreviate(one, "narrow")]);
  const layouts = [
    ...narrow(plain).flatMap(withGapVariants),
    ...layOutWithoutEpochs(plain, narrow).flatMap(withGapVariants),
    ...withGapVariants(abbreviate(table, "short")),
    asItIs(adjacentMerged),
    abbreviate(adjacentMerged, "short"),
    asItIs(allMerged),
    ...narrow(allMerged),
    abbreviate(allMerged, "short"),
    ...withGapVariants(abbreviate(table, "shortest")),
    asItIs(plainMerged),
    ...narrow(plainMerged).flatMap(withGapVariants),
    abbreviate(plainMerged, "short"),
  ];
  const fits = (layout: TableLayout) => requiredWidth(layout) <= width;
  const first = layouts.find(fits);
  return first ? withCountVariants(first).filter(fits) : [];
}

/** The last resort: several tables, each with as many of the columns as fit. */
export function splitIntoParts(table: ElectionTable, join: HeaderJoiner, width: number): TableLayout[] {
  const merged = shortenCells(mergeEqualColumns(dropShortOnlyRows(table), join, false), "short");
  const maxHeadWidth = measureMaxHeadWidth(merged, width);
  const partOf = (from: number, to: number) => ({ ...asItIs(sliceColumns(merged, from, to)), maxHeadWidth });
  const parts: TableLayout[] = [];
  let from = 0;
  while (from < merged.columns.length) {
    let to = from + 1;
    while (to < merged.columns.length && requiredWidth(partOf(from, to + 1)) <= width) to++;
    parts.push(partOf(from, to));
    from = to;
  }
  return parts;
}

function asItIs(table: ElectionTable): TableLayout {
  return { table, gap: wideGap };
}

function abbreviate(table: ElectionTable, form: CellForm): TableLayout {
  return { table: shortenCells(table, form), gap: wideGap, legend: table.legends?.[form] };
}

function withCountVariants(layout: TableLayout): TableLayout[] {
  const variants: TableLayout[] = [{ ...layout, maxCountLines: 1 }, layout];
  const hasLongCount = layout.table.rows.some(({ count = "" }) => wrapCount(count, 0).length > 2);
  if (hasLongCount) variants.push({ ...layout, maxCountLines: 2 });
  return variants;
}

/** Offers a gap of one space too, if neighbouring cells would not run together. */
function withGapVariants(layout: TableLayout): TableLayout[] {
  const widths = measureCells(layout);
  const hasRoom = layout.table.rows.every(({ cells }) =>
    cells.every(({ text, tight, changed }, at) => {
      // The `*` of a changed vote is in the gap, so it needs spare room in the cell to its left.
      const isApart = at === 0 || !changed || widthOf(cells[at - 1]?.text ?? "") < (widths[at - 1] ?? 0);
      return isApart && (tight !== undefined || !text.includes(" "));
    }),
  );
  return hasRoom ? [layout, { ...layout, gap: 1 }] : [layout];
}
