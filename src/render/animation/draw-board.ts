/** Draws a scene as SVG: a row of servers, with the current message above them and the board below. */

import type { BoardCell, BoardRow } from "../board/board.ts";
import { labelWithCount } from "../board/board.ts";
import { drawElectionArrows, drawVoteArrows } from "../picture/arrows.ts";
import { drawCell, drawLifelines, drawRowLabel } from "../picture/cells.ts";
import { paintAttributes } from "../picture/colours.ts";
import { type Layout, maxSideLabelHeight, type RowPosition } from "../picture/layout.ts";
import { emWidth, escapeXml, svgElement } from "../picture/svg.ts";
import { drawCentredText, drawText, fitText } from "../picture/text.ts";
import type { Animation, Scene } from "./animation.ts";
import { drawMessage } from "./message.ts";

/** The space available on the page, in px. */
export interface StageSize {
  readonly width: number;
  /** Maximum height. The oldest rows are omitted to stay within it. */
  readonly height: number;
  /** Whether to use the phone layout, which puts each label above its row. */
  readonly isNarrow: boolean;
}

const top = 92;
const cardHeight = 58;
const rowHeight = 38;
/** Minimum lane width in px. If the lanes do not fit, the picture is wider than the page and scrolls. */
const minLaneWidth = 52;
/** Minimum font size in px for the longest cell text (on two lines) and the longest last write (on one line). */
const minFontSize = 10;
const maxLaneWidth = 112;
const minLaneWidthCache = new WeakMap<Animation, number>();
const gaps = { plain: 10, taken: 50, elected: 66 };
/** Extra height in px in the phone layout: for a row's label, and for a comparison that takes two lines. */
const narrow = { label: 22, taken: 16 };

/** Renders one scene as SVG. `chosen` is the column that the user has selected, if any. */
export function sceneToSvg(animation: Animation, scene: Scene, size: StageSize, chosen?: number): string {
  const left = size.isNarrow ? 0 : 184;
  const each = Math.max(minLaneWidthOf(animation), (size.width - left) / Math.max(1, animation.columns.length));
  const lane = (column: number) => left + each * (column + 0.5);
  const cellWidth = Math.min(134, each - (size.isNarrow ? 8 : 14));
  const rows = rowsThatFit(animation.rows.slice(...scene.rows), size);
  const places: RowPosition[] = [];
  let y = top + cardHeight + 40;
  rows.forEach((row, at) => {
    const gap = at === 0 ? gapOf({}, size) : gapOf(row, size);
    places.push({ top: y + gap, bottom: y + gap + rowHeight, gap, ...(size.isNarrow && { label: narrow.label }) });
    y += gap + rowHeight;
  });
  const layout: Layout = { lane, cellWidth, rows: places, height: y + 12 };
  const width = left + each * animation.columns.length;
  const cards = scene.cells.map((cell, column) => card(cell, column, { animation, scene, layout, chosen }));
  const content = [
    ...(scene.message ? drawMessage(scene.message, { lane, cellWidth, cards: top }) : []),
    ...cards,
    ...rows.flatMap((row, at) => rowParts(rows, row, at, layout, size)),
  ];
  const attributes = { viewBox: `0 0 ${width} ${layout.height}`, width, height: layout.height, "aria-hidden": "true" };
  return svgElement("svg", attributes, ...content);
}

/** Returns the minimum lane width for an animation. It is the same in all scenes, so it is cached. */
function minLaneWidthOf(animation: Animation): number {
  const known = minLaneWidthCache.get(animation);
  if (known !== undefined) return known;
  const longest = widest(animation.rows.flatMap(({ cells }) => cells.map(({ text: words }) => words)));
  const writes = widest(animation.scenes.flatMap(({ writes: own = [] }) => own));
  const needed = Math.max((longest / 2 + 1) * minFontSize + 18, writes * minFontSize + 6);
  const least = Math.max(minLaneWidth, Math.min(maxLaneWidth, needed));
  minLaneWidthCache.set(animation, least);
  return least;
}

/** Returns the width of the widest string in bold, in em. */
function widest(texts: readonly string[]): number {
  return [...new Set(texts)].reduce((most, words) => Math.max(most, emWidth(words, true)), 0);
}

/** Returns the newest rows that fit the available height. The last row is always included. */
function rowsThatFit(rows: readonly BoardRow[], size: StageSize): readonly BoardRow[] {
  let left = size.height - (top + cardHeight + 40 + 12);
  let from = rows.length;
  while (from > 0) {
    const row = rows[from - 1];
    left -= rowHeight + (row ? gapOf(row, size) : 0);
    if (left < 0 && from < rows.length) break;
    from--;
  }
  return rows.slice(from);
}

function gapOf({ elected, taken }: Pick<BoardRow, "elected" | "taken">, { isNarrow }: StageSize): number {
  const gap = elected ? gaps.elected : taken ? gaps.taken : gaps.plain;
  return isNarrow ? gap + narrow.label + (taken ? narrow.taken : 0) : gap;
}

interface Cards {
  readonly animation: Animation;
  readonly scene: Scene;
  readonly layout: Layout;
  readonly chosen: number | undefined;
}

/** Draws a server's card with its current state, its name and its last write. */
function card(cell: BoardCell, column: number, { animation, scene, layout, chosen }: Cards): string {
  const x = layout.lane(column);
  const place: RowPosition = { top, bottom: top + cardHeight, gap: 0 };
  const name = animation.columns[column] ?? "";
  const write = scene.writes?.[column];
  const label = write === undefined ? name : `${name} · ${write}`;
  const fit = fitText(label, { width: layout.cellWidth + 4, height: 34, most: 16, isBold: true });
  const below = { ...fit, lines: fit.lines.map((line) => line.replace(/ ·$/, "")) };
  const ring = {
    x: x - layout.cellWidth / 2 - 5,
    y: top - 5,
    width: layout.cellWidth + 10,
    height: cardHeight + 10,
    rx: 9,
  };
  return svgElement(
    "g",
    { "data-column": column, "data-line": cell.line, style: "cursor:pointer" },
    ...(chosen === column
      ? [svgElement("rect", { ...ring, ...paintAttributes("none", "text"), "stroke-width": 2 })]
      : []),
    ...drawCell(cell, column, { place, layout, isEnd: true }),
    svgElement("title", {}, escapeXml(`${name}: ${cell.text}`)),
    drawCentredText(below, { x, y: top + cardHeight + 22, weight: 600 }),
  );
}

function rowParts(rows: readonly BoardRow[], row: BoardRow, at: number, layout: Layout, size: StageSize): string[] {
  const place = layout.rows[at];
  if (!place) return [];
  const above = rows[at - 1];
  const middle = (place.top + place.bottom) / 2;
  const labelled = { ...row, label: labelWithCount(row) };
  const label = size.isNarrow
    ? [labelAbove(labelled, place)]
    : drawRowLabel(labelled, middle, {
        left: 0,
        room: row.cells.length === 0 ? size.width : 170,
        height: maxSideLabelHeight(layout.rows, at),
        size: 17,
      });
  return [
    ...(above ? drawLifelines(above, row, place, layout) : []),
    ...(above && row.taken ? drawVoteArrows(row.taken, place, layout) : []),
    ...(above && row.elected ? drawElectionArrows({ ...row.elected, wait: [] }, place, layout, 0) : []),
    ...row.cells.flatMap((cell, column) => drawCell(cell, column, { place, layout, isEnd: false })),
    ...label,
  ];
}

/** Draws a label above its row, with a halo that keeps it readable over the lane lines. */
function labelAbove({ label, within }: BoardRow, { top: below }: RowPosition): string {
  const halo = { ...paintAttributes("none", "background"), "stroke-width": 4, "paint-order": "stroke" };
  return svgElement("g", halo, drawText(label, { x: 2, y: below - 7, size: 13, weight: within ? 500 : 700 }));
}
