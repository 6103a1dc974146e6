import type { BoardMessages } from "../locales/en/board.ts";
import type { Header } from "../trace/format/events.ts";
import type { Block } from "./blocks.ts";

interface Heading {
  /** The scenario's title, or what happened. */
  readonly subject: string | undefined;
  /** The result, as a clause. */
  readonly outcome: string;
  /** Lines that explain how to read the board. */
  readonly legend: readonly string[];
}

/** Builds the lines above the board of any protocol: the headline, the legend, and special network links if any. */
export function buildBoardHeading(
  { subject, outcome, legend }: Heading,
  header: Header,
  words: BoardMessages,
): Block[] {
  const network = words.network(header.cluster["network"]);
  return [
    { kind: "line", text: words.headline(subject, outcome), tone: "strong" },
    ...[...legend, ...(network === "" ? [] : [network])].map((text): Block => ({ kind: "line", text })),
  ];
}
