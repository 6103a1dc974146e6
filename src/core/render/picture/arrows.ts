import type { AdoptedVote, ElectedBy } from "../election-table/table.ts";
import { type Colour, paintAttributes } from "./colours.ts";
import type { Layout, RowPosition } from "./layout.ts";
import { drawCentredText, drawText, fitText, svgElement } from "./svg.ts";

export function drawVoteArrows(
  taken: readonly AdoptedVote[],
  { top, gap }: RowPosition,
  { lane, cellWidth }: Layout,
): string[] {
  const above = top - gap;
  const senders = [...new Set(taken.map(({ from }) => from))];
  return senders.flatMap((sender, at) => {
    const own = taken.filter(({ from }) => from === sender);
    const rail = above + gap * 0.16 + at * 6;
    const ends = [sender, ...own.map(({ to }) => to)].map(lane);
    return [
      svgElement("circle", { cx: lane(sender), cy: above, r: 5, ...paintAttributes("changed") }),
      path(`M${lane(sender)} ${above}V${rail}M${Math.min(...ends)} ${rail}H${Math.max(...ends)}`, "changed"),
      ...own.flatMap(({ to, why, closest }) => [
        path(`M${lane(to)} ${rail}V${top - 10}`, "changed"),
        arrowhead(lane(to), top, "changed"),
        badge(why, {
          x: lane(to),
          y: above + gap * 0.56,
          colour: "changed",
          isFilled: closest,
          maxWidth: cellWidth + 8,
          maxHeight: gap * 0.5,
        }),
      ]),
    ];
  });
}

export function drawElectionArrows(
  { leader, voters, count, wait }: ElectedBy,
  { top, gap }: RowPosition,
  { lane, cellWidth }: Layout,
  left: number,
): string[] {
  const above = top - gap;
  const rail = above + gap * 0.12;
  const ends = voters.map(lane);
  const down = lane(leader);
  const breakAt = above + gap * 0.68;
  const notes = wait.map((line, at) =>
    drawText(line, { x: left, y: breakAt + (at - (wait.length - 1) / 2) * 19 + 5, size: 16, colour: "quiet" }),
  );
  return [
    ...voters.map((voter) => svgElement("circle", { cx: lane(voter), cy: above, r: 4, ...paintAttributes("leader") })),
    path(voters.map((voter) => `M${lane(voter)} ${above}V${rail}`).join(""), "leader"),
    path(`M${Math.min(...ends)} ${rail}H${Math.max(...ends)}M${down} ${rail}V${top - 10}`, "leader"),
    ...(wait.length > 0 ? voters.map((voter) => drawWaitMark(lane(voter), breakAt)) : []),
    arrowhead(down, top, "leader"),
    badge(count, {
      x: down,
      y: above + gap * 0.38,
      colour: "leader",
      isFilled: true,
      maxWidth: cellWidth + 8,
      maxHeight: gap * 0.36,
    }),
    ...notes,
  ];
}

function path(d: string, colour: Colour): string {
  return svgElement("path", { d, ...paintAttributes("none", colour), "stroke-width": 3 });
}

function arrowhead(x: number, tip: number, colour: Colour): string {
  return svgElement("path", { d: `M${x - 7} ${tip - 12}H${x + 7}L${x} ${tip - 1}Z`, ...paintAttributes(colour) });
}

/** Two short slashes across a server's line show that time passes. */
function drawWaitMark(x: number, y: number): string {
  const d = `M${x - 9} ${y + 2}L${x + 9} ${y - 6}M${x - 9} ${y + 8}L${x + 9} ${y}`;
  const cover = svgElement("rect", { x: x - 4, y: y - 3, width: 8, height: 7, ...paintAttributes("background") });
  return cover + svgElement("path", { d, ...paintAttributes("none", "quiet"), "stroke-width": 2 });
}

interface Badge {
  readonly x: number;
  readonly y: number;
  readonly maxWidth: number;
  readonly maxHeight: number;
  readonly colour: "changed" | "leader";
  readonly isFilled: boolean;
}

function badge(text: string, { x, y, maxWidth, maxHeight, colour, isFilled }: Badge): string {
  if (text === "") return "";
  const fit = fitText(text, { width: maxWidth - 14, height: maxHeight - 6, maxFontSize: 17, isBold: true });
  const width = fit.width + 14;
  const height = fit.height + 9;
  const own = colour === "leader" ? "onLeader" : "onChanged";
  const box = { x: x - width / 2, y: y - height / 2, width, height, rx: Math.min(height / 2, 13) };
  return (
    svgElement("rect", { ...box, ...paintAttributes(isFilled ? colour : "background", colour), "stroke-width": 1.5 }) +
    drawCentredText(fit, { x, y, weight: 700, colour: isFilled ? own : colour })
  );
}
