/** Draws a scene's message as arrows on a horizontal line above the servers. */
import { type Colour, paintAttributes } from "../picture/colours.ts";
import { emWidth, svgElement } from "../picture/svg.ts";
import { drawText } from "../picture/text.ts";
import type { Message } from "./animation.ts";

interface MessageLayout {
  readonly lane: (column: number) => number;
  readonly cellWidth: number;
  /** The y coordinate of the top of the server cards. */
  readonly cards: number;
}

const railY = 34;

export function drawMessage(
  { kind, from, to, text: words }: Message,
  { lane, cellWidth, cards }: MessageLayout,
): string[] {
  if (kind === "sent") return from.map((column) => drawUpArrow(lane(column), cards));
  const colour: Colour = kind === "taken" ? "changed" : kind === "counted" ? "leader" : "text";
  const [senders, receivers] = [from.map(lane), to.map(lane)];
  const all = [...senders, ...receivers];
  const dashes = kind === "refused" ? "2 7" : undefined;
  const line = {
    ...paintAttributes("none", colour),
    "stroke-width": 3,
    "stroke-linecap": "round",
    "stroke-dasharray": dashes,
  };
  const up = senders.map((x) => `M${x} ${cards}V${railY}`).join("");
  const down = receivers
    .filter((x) => !senders.includes(x))
    .map((x) => `M${x} ${railY}V${cards - 12}`)
    .join("");
  const ends = receivers.filter((x) => kind === "counted" || !senders.includes(x));
  const middle = labelPosition(senders, receivers);
  return [
    svgElement("path", {
      d: `${up}M${Math.min(...all)} ${railY}H${Math.max(...all)}${down}`,
      ...line,
      pathLength: dashes ? undefined : 1,
    }),
    ...senders.map((x) => svgElement("circle", { cx: x, cy: cards, r: 5, ...paintAttributes(colour) })),
    ...ends.map((x) =>
      kind === "refused"
        ? svgElement("rect", { x: x - 12, y: cards - 12, width: 24, height: 5, ...paintAttributes(colour) })
        : svgElement("path", { d: `M${x - 8} ${cards - 15}H${x + 8}L${x} ${cards - 3}Z`, ...paintAttributes(colour) }),
    ),
    badge(words, middle, colour, cellWidth + 40),
  ];
}

/** Returns the label's x coordinate: halfway between the sender and the nearest receiver, so no line crosses it. */
function labelPosition(senders: readonly number[], receivers: readonly number[]): number {
  const [sender = 0] = senders;
  const others = receivers.filter((x) => x !== sender);
  const nearest = others.reduce(
    (best, x) => (Math.abs(x - sender) < Math.abs(best - sender) ? x : best),
    others[0] ?? sender,
  );
  return (sender + nearest) / 2;
}

function drawUpArrow(x: number, cards: number): string {
  const d = `M${x} ${cards - 4}V${cards - 30}`;
  return (
    svgElement("path", { d, ...paintAttributes("none", "text"), "stroke-width": 3 }) +
    svgElement("path", { d: `M${x - 8} ${cards - 28}H${x + 8}L${x} ${cards - 42}Z`, ...paintAttributes("text") })
  );
}

function badge(words: string, x: number, colour: Colour, room: number): string {
  const size = Math.min(17, (room - 16) / emWidth(words, true));
  const width = emWidth(words, true) * size + 18;
  const box = { x: x - width / 2, y: railY - 14, width, height: 28, rx: 14 };
  return (
    svgElement("rect", { ...box, ...paintAttributes("background", colour), "stroke-width": 2 }) +
    drawText(words, { x, y: railY + size * 0.36, size, weight: 700, anchor: "middle" })
  );
}
