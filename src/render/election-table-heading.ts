import type { ElectionTableMessages } from "../messages/election-table.en.ts";
import type { Header } from "../trace/format/events.ts";
import type { Block } from "./document.ts";

interface Heading {
  /** The scenario's title, or what caused the election. */
  readonly subject: string | undefined;
  readonly outcome: string;
  readonly legend: readonly string[];
}

export function buildElectionTableHeading(
  { subject, outcome, legend }: Heading,
  header: Header,
  words: ElectionTableMessages,
): Block[] {
  const network = describeNetwork(header, words);
  return [
    { kind: "line", text: words.headline(subject, outcome), tone: "strong" },
    ...[...legend, ...(network === "" ? [] : [network])].map((text): Block => ({ kind: "line", text })),
  ];
}

/** A note on slow and cut links, and on delays that `check` chose. Returns "" if there are none. */
export function describeNetwork({ cluster, check }: Header, words: ElectionTableMessages): string {
  const links = words.network(cluster["network"]);
  return check ? words.sentences([words.chosenDelays, links]).trim() : links;
}
