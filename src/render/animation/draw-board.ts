/** Draws the board of the page as SVG, at any width. */

import { type BoardCell, type BoardRow, labelWithCount } from "../board/board.ts";
import { drawElectionArrows, drawVoteArrows } from "../picture/arrows.ts";
import { drawCell, drawLifelines, drawRowLabel } from "../picture/cells.ts";
import type { Layout, RowPosition } from "../picture/layout.ts";
import { drawCuts, drawSplit, findNewCuts, heightOfCuts } from "../picture/network.ts";
import { emWidth, svgElement, wrapToEmWidth } from "../picture/svg.ts";
import { drawCentredText, drawText, fitText } from "../picture/text.ts";
import type { Animation } from "./animation.ts";

/** The markup of a board, in two parts so that the headings can stay in view. Sizes are in px. */
export interface BoardDrawing {
  readonly width: number;
  readonly headings: { readonly markup: string; readonly height: number };
  readonly rows: { readonly markup: string; readonly height: number };
}

/** All sizes are in px. */
const rowHeight = 33;
const gaps = { plain: 10, taken: 46, elected: 54 };
const labels = { width: 150, size: 13, lineHeight: 16 };
/** With narrower lanes, each label is drawn above its row instead of to the left. */
const minLaneBesideLabels = 88;
/** With narrower lanes, only one comparison is drawn per row. */
const minLaneWithComparisons = 62;
/** If the lanes do not fit, the board is wider than its panel and scrolls. */
const minLane = 36;
const minFontSize = 10;

/** Returns the longest form of a cell's text that is legible in `width` px, or else the shortest. */
export function chooseCellText({ text, tight, short, shortest, shape }: BoardCell, width: number): string {
  const forms = [text, tight, short, shortest].filter((form) => form !== undefined);
  // "FOLLOWING S5" may take two lines, but a vote may not.
  const linesOf = (form: string) => (shape === "follows" ? form.split(" ") : [form]);
  return (
    forms.find((form) => linesOf(form).every((line) => emWidth(line, shape === "leads") * minFontSize <= width)) ??
    forms.at(-1) ??
    text
  );
}

/**
 * @param rows the visible rows
 * @param available the width of the panel in px
 */
export function drawBoard(animation: Animation, rows: readonly BoardRow[], available: number): BoardDrawing {
  const count = animation.columns.length;
  const minWidth = minLaneWidthOf(animation);
  const left = (available - labels.width) / count >= Math.max(minLaneBesideLabels, minWidth) ? labels.width : 0;
  const each = Math.max(minWidth, (available - left) / count);
  const width = left + each * count;
  const lanes = {
    lane: (column: number) => left + each * (column + 0.5),
    cellWidth: Math.min(134, each - (each < minLaneWithComparisons ? 4 : 12)),
  };
  let y = 0;
  const markup = rows.map((row, at) => {
    const above = rows[at - 1];
    const cuts = findNewCuts(row, above);
    const arrows = above && row.elected ? gaps.elected : above && row.taken ? gaps.taken : gaps.plain;
    const gap = arrows + heightOfCuts(cuts);
    const isBeside = left > 0 && row.cells.length > 0;
    const lines = isBeside ? [] : wrapToEmWidth(labelWithCount(row), available / labels.size, 2, !row.within);
    // Lines and arrows end above a label that has a line of its own, so they never cross its text.
    const start: RowPosition = { top: y + gap, bottom: y + gap, gap };
    const top = start.top + (isBeside ? 0 : lines.length * labels.lineHeight + 4);
    const place: RowPosition = { top, bottom: top + (row.cells.length > 0 ? rowHeight : 0), gap };
    const layout: Layout = { ...lanes, rows: [], height: 0 };
    y = place.bottom;
    const parts = [
      ...drawSplit(row, { top: isBeside && above?.network ? top - gap + 3 : top - 3, bottom: y + 3 }, lanes),
      ...(above ? [...drawLifelines(above, row, start, layout), ...drawArrows(row, start, layout)] : []),
      ...drawCuts(cuts, { top: start.top - gap, bottom: start.top }, lanes),
      ...row.cells.flatMap((cell, column) => {
        const text = chooseCellText(cell, lanes.cellWidth - 8);
        return drawCell({ ...cell, text }, column, { place, layout, isEnd: false });
      }),
      ...(isBeside
        ? drawRowLabel(row, top + rowHeight / 2, { left: 0, room: left - 10, height: rowHeight + 8, size: 16 })
        : lines.map((line, number) => drawLabelLine(row, line, start.top + (number + 1) * labels.lineHeight - 2))),
    ];
    return svgElement("g", {}, ...parts);
  });
  const headings = animation.columns.map((name, column) => {
    const fit = fitText(name, { width: each - 4, height: 26, most: 17, isBold: true });
    return drawCentredText(fit, { x: lanes.lane(column), y: 15, weight: 700 });
  });
  return {
    width,
    headings: { markup: headings.join(""), height: 28 },
    rows: { markup: markup.join(""), height: y + 8 },
  };
}

function drawLabelLine({ within }: BoardRow, line: string, y: number): string {
  return drawText(line, { x: 0, y, size: labels.size, ...(within ? { colour: "quiet" } : { weight: 700 }) });
}

function drawArrows({ taken = [], elected }: BoardRow, place: RowPosition, layout: Layout): string[] {
  const width = layout.lane(1) - layout.lane(0);
  const isNarrow = width < minLaneWithComparisons;
  const closest = taken.findLast((vote) => vote.closest);
  const shown = isNarrow ? taken.map((vote) => (vote === closest ? vote : { ...vote, why: "" })) : taken;
  // A single comparison in a row may be wider than its lane.
  const roomy = { ...layout, cellWidth: Math.max(layout.cellWidth, isNarrow ? 56 : 0) };
  // In narrow lanes, the label of the row above already has the count.
  const count = width < minLaneBesideLabels ? "" : (elected?.count ?? "");
  return [
    ...drawVoteArrows(shown, place, roomy),
    ...(elected ? drawElectionArrows({ ...elected, count, wait: [] }, place, layout, 0) : []),
  ];
}

const minLaneWidths = new WeakMap<Animation, number>();

/** Returns the lane width at which the shortest form of every cell is legible, on two lines if it has a space. */
function minLaneWidthOf(animation: Animation): number {
  const known = minLaneWidths.get(animation);
  if (known !== undefined) return known;
  const texts = new Set(animation.rows.flatMap(({ cells }) => cells.map((cell) => chooseCellText(cell, 0))));
  const widths = [...texts].map((text) => fitText(text, { width: 1, height: 9, most: 9, isBold: false }));
  const needed = widths.reduce((most, { size }) => Math.max(most, 9 / size + 10), minLane);
  minLaneWidths.set(animation, Math.min(needed, 112));
  return Math.min(needed, 112);
}
