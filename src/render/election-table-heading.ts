import type { ElectionTableMessages } from "../messages/election-table.en.ts";
import type { Header } from "../trace/format/events.ts";
import type { Block } from "./document.ts";

interface Heading {
  /** The start of the headline above an election table: the scenario's title, or what caused the election. */
  readonly subject: string | undefined;
  /** The election's result, printed at the end of the headline above the election table. */
  readonly outcome: string;
  /** Lines that explain how to read the election table. */
  readonly legend: readonly string[];
}

/** Builds the lines above an election table: the headline, the legend, and any slow or cut network links. */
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

/**
 * Returns a note on the unusual network conditions in a trace, or "" if there are none. The note lists slow and cut
 * links. For a trace produced by `zk-elect check`, it adds that this command picked the message delays.
 */
export function describeNetwork({ cluster, check }: Header, words: ElectionTableMessages): string {
  const links = words.network(cluster["network"]);
  return check ? words.sentences([words.chosenDelays, links]).trim() : links;
}
