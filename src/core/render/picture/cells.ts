import { type CellShape, type ElectionTableCell, type ElectionTableRow, showsData } from "../election-table/table.ts";
import { type Colour, paintAttributes } from "./colours.ts";
import type { Layout, RowPosition } from "./layout.ts";
import { drawCentredText, drawText, fitsInLines, fitText, svgElement, wrapToEmWidth } from "./svg.ts";

export function drawLifelines(
  above: ElectionTableRow,
  row: ElectionTableRow,
  place: RowPosition,
  { lane }: Layout,
): string[] {
  if (showsData(row)) return [];
  const isUp = (cell: ElectionTableCell | undefined) => cell !== undefined && !["down", "off"].includes(shapeOf(cell));
  return row.cells.flatMap((cell, column) => {
    if (!isUp(cell) || !isUp(above.cells[column])) return [];
    const x = lane(column);
    const ends = { x1: x, x2: x, y1: place.top - place.gap, y2: place.top };
    return [svgElement("line", { ...ends, ...paintAttributes("none", "line"), "stroke-width": 2 })];
  });
}

interface LabelSpace {
  readonly left: number;
  readonly maxWidth: number;
  readonly height: number;
  readonly size: number;
}

/** Tried in this order until a label fits. If none does, the label is truncated. */
const labelScales = [1, 0.9, 0.8, 0.72, 0.62];

export function drawRowLabel(
  { label, isIndented }: ElectionTableRow,
  middle: number,
  { left, maxWidth, height, size: full }: LabelSpace,
): string[] {
  const variants = labelScales.map((times) => {
    const size = full * times * (isIndented ? 0.85 : 1);
    const maxLines = Math.max(1, Math.floor(height / (size + 2)));
    return { size, maxLines };
  });
  const largestWhole = variants.find(({ size, maxLines }) =>
    fitsInLines(label, maxWidth / size, maxLines, !isIndented),
  );
  const { size, maxLines } = largestWhole ?? (variants.at(-1) as (typeof variants)[0]);
  const parts = wrapToEmWidth(label, maxWidth / size, maxLines, !isIndented);
  return parts.map((line, at) =>
    drawText(line, {
      x: left,
      y: middle + size * 0.36 + (at - (parts.length - 1) / 2) * (size + 2),
      size,
      weight: isIndented ? 500 : 700,
      ...(isIndented && { colour: "quiet" }),
    }),
  );
}

export interface CellContext {
  readonly place: RowPosition;
  readonly layout: Layout;
  readonly isLastRow: boolean;
}

export function drawCell(cell: ElectionTableCell, column: number, { place, layout, isLastRow }: CellContext): string[] {
  const { lane, cellWidth } = layout;
  const shape = shapeOf(cell);
  const isLeader = shape === "leads";
  const taller = isLeader && isLastRow ? 4 : 0;
  const cellHeight = place.bottom - place.top + 2 * taller;
  const x = lane(column) - cellWidth / 2;
  const y = place.top - taller;
  const box = { x, y, width: cellWidth, height: cellHeight, ...shapeAttributes(cell, shape, isLastRow, cellHeight) };
  const isStrong = isLeader || cell.changed === true;
  const room = { width: cellWidth - Math.min(10, cellWidth / 6), height: place.bottom - place.top - 10 };
  const fit = fitText(cell.text, {
    ...room,
    maxFontSize: Math.min(24, (place.bottom - place.top) * 0.57),
    isBold: isStrong,
  });
  const colour = textColourOf(shape, isLastRow);
  const middle = { x: lane(column), y: (place.top + place.bottom) / 2 };
  const words = drawCentredText(fit, { ...middle, colour, weight: isStrong ? 800 : 500 });
  return shape === "off" ? [words] : [svgElement("rect", box), words];
}

/** The values of a row such as `zxid`. */
export function drawValues({ cells }: ElectionTableRow, { top, bottom }: RowPosition, layout: Layout): string[] {
  const room = { width: layout.cellWidth, height: bottom - top, maxFontSize: (bottom - top) * 0.72, isBold: false };
  return cells.flatMap(({ text }, column) => {
    if (text === "") return [];
    return drawCentredText(fitText(text, room), { x: layout.lane(column), y: (top + bottom) / 2 + 2, weight: 500 });
  });
}

function textColourOf(shape: CellShape, isLastRow: boolean): Colour {
  if (shape === "leads") return isLastRow ? "onLeader" : "leader";
  return shape === "down" || shape === "off" ? "quiet" : "text";
}

function shapeAttributes({ changed }: ElectionTableCell, shape: CellShape, isEnd: boolean, height: number): object {
  switch (shape) {
    case "leads":
      return { rx: 3, ...paintAttributes(isEnd ? "leader" : "background", "leader"), "stroke-width": 3 };
    case "elected":
      return { rx: 3, ...paintAttributes("background", "leader"), "stroke-width": 3, "stroke-dasharray": "8 5" };
    case "follows":
      return { rx: height / 2, ...paintAttributes("follows", "followsLine"), "stroke-width": 1.5 };
    case "down":
      return { rx: 6, ...paintAttributes("background", "line"), "stroke-width": 1.5, "stroke-dasharray": "6 5" };
    default:
      return changed
        ? { rx: 6, ...paintAttributes("changedFill", "changed"), "stroke-width": 3 }
        : { rx: 6, ...paintAttributes("background", "vote"), "stroke-width": 1.5 };
  }
}

export function shapeOf({ shape, tone }: ElectionTableCell): CellShape {
  if (shape) return shape;
  if (tone === "leads") return "leads";
  return tone === "gone" ? "down" : "vote";
}
