import type { CutLink, ElectionTableRow } from "../election-table/table.ts";
import { paintAttributes } from "./colours.ts";
import { svgElement } from "./svg.ts";

interface Lanes {
  /** The x of a column's centre. */
  readonly lane: (column: number) => number;
}

interface Span {
  readonly top: number;
  readonly bottom: number;
}

export function zigzagPath(x: number, { top, bottom }: Span, amplitude: number): string {
  const count = 2 * Math.max(1, Math.round((bottom - top) / (amplitude * 5)));
  const corners = Array.from({ length: count + 1 }, (_, at) => {
    const y = top + ((bottom - top) * at) / count;
    return `${Math.round(x + (at % 2 ? amplitude : -amplitude))} ${Math.round(y)}`;
  });
  return `M${corners.join("L")}`;
}

export function crossPath(x: number, y: number, size: number): string {
  const left = Math.round(x - size);
  const top = Math.round(y - size);
  const full = 2 * size;
  return `M${left} ${top}l${full} ${full}m0 ${-full}l${-full} ${full}`;
}

/** Draws zigzags between the groups. Every second group is shaded, because its columns may not be adjacent. */
export function drawPartition({ network }: ElectionTableRow, span: Span, { lane }: Lanes): string[] {
  const sideOf = new Map(network?.sides.flatMap((side, at) => side.map((column) => [column, at] as const)));
  const width = lane(1) - lane(0);
  const shades = [...sideOf].flatMap(([column, side]) => {
    const box = { x: lane(column) - width / 2, y: span.top, width, height: span.bottom - span.top };
    return side % 2
      ? [svgElement("rect", { ...box, ...paintAttributes("shade"), "shape-rendering": "crispEdges" })]
      : [];
  });
  const walls = [...sideOf].flatMap(([column, side]) =>
    (sideOf.get(column + 1) ?? side) === side ? [] : [zigzagPath(lane(column) + width / 2, span, 3)],
  );
  return walls.length === 0 ? [] : [...shades, faultPath(walls.join(""), 2)];
}

export function findNewCuts({ network }: ElectionTableRow, above: ElectionTableRow | undefined): readonly CutLink[] {
  const old = new Set(above?.network?.cuts.map((cut) => JSON.stringify(cut)));
  return network?.cuts.filter((cut) => !old.has(JSON.stringify(cut))) ?? [];
}

export function heightOfCuts(cuts: readonly CutLink[]): number {
  return cuts.length === 0 ? 0 : 8 + 14 * cuts.length;
}

export function drawCuts(cuts: readonly CutLink[], { top, bottom }: Span, { lane }: Lanes): string[] {
  return cuts.flatMap(({ from, to, isOneWay }, at) => {
    const y = Math.round(top + ((bottom - top) * (at + 1)) / (cuts.length + 1));
    const start = lane(from);
    const end = lane(to);
    const direction = Math.sign(end - start);
    const dot = (cx: number) => svgElement("circle", { cx, cy: y, r: 4, ...paintAttributes("fault") });
    // Put the × between two columns, because on a column it would look like a crashed server.
    const cross = (start + lane(from + direction)) / 2;
    return [
      faultPath(`M${start} ${y}H${cross - 10 * direction}M${cross + 10 * direction} ${y}H${end}`, 2, "5 4"),
      faultPath(crossPath(cross, y, 5), 3),
      dot(start),
      isOneWay ? faultPath(`M${end - 8 * direction} ${y - 5}L${end} ${y}l${-8 * direction} 5`, 2) : dot(end),
    ];
  });
}

function faultPath(d: string, width: number, dashes?: string): string {
  return svgElement("path", {
    d,
    ...paintAttributes("none", "fault"),
    "stroke-width": width,
    "stroke-dasharray": dashes,
  });
}
