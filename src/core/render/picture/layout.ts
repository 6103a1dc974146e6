import { type ElectionTable, showsData } from "../election-table/table.ts";
import { findNewCuts, heightOfCuts } from "./faults.ts";

/** All sizes are in px. */
export const width = 1280;
const minHeight = 720;
export const margin = 48;
export const labelWidth = 216;
export const countWidth = 120;
/** The space above a row depends on the arrows that are drawn in it. */
const gaps = { plain: 10, taken: 54, elected: 78 };
const maxRowHeight = 56;
const minRowHeight = 34;
/** A row of data is plain text, directly below the row that it belongs to. */
const dataRowHeight = 24;
/** Spare height enlarges the gaps by at most this factor. */
const maxGapScale = 1.62;
/** A row of data has no gap above it, but its text leaves this much free. */
const minLabelOverhang = 5;
/** For a slide with many rows: the heights of rows, and the factor of the gaps. */
const tight = { maxRow: 28, minRow: 24, dataRow: 20, gap: 0.6 };

export interface Layout {
  /** The x of a column's centre. */
  readonly lane: (column: number) => number;
  readonly cellWidth: number;
  readonly rows: readonly RowPosition[];
  readonly height: number;
}

export interface RowPosition {
  readonly top: number;
  readonly bottom: number;
  /** Above the row. */
  readonly gap: number;
}

/** How tall the label of row `at` can be without overlapping its neighbours. */
export function maxSideLabelHeight(rows: readonly RowPosition[], at: number): number {
  const place = rows[at];
  if (!place) return 0;
  const neighbours = rows.slice(Math.max(at, 1), at + 2);
  const spare = neighbours.map(({ gap }) => Math.max(gap, minLabelOverhang));
  return place.bottom - place.top + (spare.length === 0 ? 0 : Math.min(...spare));
}

/** `top` and `bottom` are the space above the first row and below the last. */
export function computeLayout({ columns, votesHeading, rows }: ElectionTable, top: number, bottom: number): Layout {
  const lanes = width - 2 * margin - labelWidth - (votesHeading === undefined ? 0 : countWidth);
  const columnWidth = lanes / Math.max(columns.length, 1);
  const baseGaps = rows.map((row, at) => {
    if (at === 0 || showsData(row)) return 0;
    if (row.elected) return gaps.elected;
    return row.taken ? gaps.taken : gaps.plain + heightOfCuts(findNewCuts(row, rows[at - 1]));
  });
  const sum = baseGaps.reduce((all, gap) => all + gap, 0);
  const boxed = rows.filter((row) => !showsData(row)).length;
  const dataRows = rows.length - boxed;
  const room = minHeight - bottom - top;
  const roomyRow = (room - sum - dataRowHeight * dataRows) / boxed;
  const tightRow = (room - sum * tight.gap - tight.dataRow * dataRows) / boxed;
  const isTight = roomyRow < minRowHeight && tightRow >= tight.minRow;
  const rowHeight = isTight
    ? Math.min(tight.maxRow, tightRow)
    : Math.max(minRowHeight, Math.min(maxRowHeight, roomyRow));
  const dataHeight = isTight ? tight.dataRow : dataRowHeight;
  const spareHeight = room - sum - rowHeight * boxed - dataHeight * dataRows;
  const gapScale = sum === 0 ? 1 : Math.min(maxGapScale, Math.max(isTight ? tight.gap : 1, 1 + spareHeight / sum));
  const places: RowPosition[] = [];
  let y = top;
  for (const [at, row] of rows.entries()) {
    const gap = (baseGaps[at] ?? 0) * gapScale;
    const height = showsData(row) ? dataHeight : rowHeight;
    places.push({ top: y + gap, bottom: y + gap + height, gap });
    y += gap + height;
  }
  return {
    lane: (column) => margin + labelWidth + columnWidth * (column + 0.5),
    cellWidth: Math.min(136, columnWidth - 14),
    rows: places,
    height: Math.max(minHeight, Math.round(y + bottom)),
  };
}
