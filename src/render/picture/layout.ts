/** Where everything stands on a slide, in px. */
import type { Board } from "../board/board.ts";

export const width = 1280;
const least = 720;
export const margin = 48;
export const labelWidth = 216;
/** Width of the column with the vote counts, if the board has one. */
export const countWidth = 120;
/** Distances between two rows, in px: without arrows, with changed votes, with the votes that elected. */
const gaps = { plain: 10, taken: 54, elected: 78 };
const highest = 56;
const lowest = 34;
/** What remains widens the gaps, but not more than so many times. */
const widest = 1.62;
/** Where a slide would be too high, rows may be so low, and gaps so many times narrower, if it fits then. */
const tight = { row: 28, gap: 0.6 };

/** Places of the lanes and rows of a picture, in px. */
export interface Layout {
  /** Middle of a lane, by its column. */
  readonly lane: (column: number) => number;
  readonly cellWidth: number;
  readonly rows: readonly RowPosition[];
  readonly height: number;
}

export interface RowPosition {
  readonly top: number;
  readonly bottom: number;
  /** Space above it. */
  readonly gap: number;
  /** How much of that its label takes, where it does not stand at the left. */
  readonly label?: number;
}

/** How high what stands beside a row may be without touching what stands beside the next ones. */
export function maxSideLabelHeight(rows: readonly RowPosition[], at: number): number {
  const place = rows[at];
  const gaps = [place, rows[at + 1]].flatMap((one) => (one && one.gap > 0 ? one.gap : []));
  return place ? place.bottom - place.top + Math.min(...gaps, gaps.length === 0 ? 0 : Number.POSITIVE_INFINITY) : 0;
}

/**
 * @param top the space above the first row
 * @param bottom the space below the last row
 */
export function computeLayout({ columns, counts, rows }: Board, top: number, bottom: number): Layout {
  const lanes = width - 2 * margin - labelWidth - (counts === undefined ? 0 : countWidth);
  const each = lanes / Math.max(columns.length, 1);
  const own = rows.map((row, at) => (at === 0 ? 0 : row.elected ? gaps.elected : row.taken ? gaps.taken : gaps.plain));
  const sum = own.reduce((all, gap) => all + gap, 0);
  const room = least - bottom - top;
  const isTight = sum + lowest * rows.length > room && sum * tight.gap + tight.row * rows.length <= room;
  const high = isTight ? tight.row : Math.max(lowest, Math.min(highest, (room - sum) / rows.length));
  const left = room - sum - high * rows.length;
  const wider = sum === 0 ? 1 : Math.min(widest, Math.max(isTight ? tight.gap : 1, 1 + left / sum));
  const places: RowPosition[] = [];
  let y = top;
  for (const gap of own.map((one) => one * wider)) {
    places.push({ top: y + gap, bottom: y + gap + high, gap });
    y += gap + high;
  }
  return {
    lane: (column) => margin + labelWidth + each * (column + 0.5),
    cellWidth: Math.min(136, each - 14),
    rows: places,
    height: Math.max(least, y + bottom),
  };
}
