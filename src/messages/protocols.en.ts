import { list, plural, pluralForm, servers, shortServers } from "./grammar.en.ts";
import type { ServersByState } from "./vote-tables.en.ts";

const considersItselfText = (sids: readonly number[], office: string) =>
  sids.length === 1
    ? `${servers(sids)} considers itself the ${office}`
    : `${servers(sids)} consider themselves the ${office}`;

/** English messages shared by the tables and explanations of all protocols except ZooKeeper's own. */
export const texts = {
  /** The default term for the elected server. */
  leader: "leader",
  servers: (count: number) => plural(count, "server"),
  /** Names the initial leader. `office` is the protocol's term for it: leader, controller or master. */
  inOffice: (office: string, sid: number) => `S${sid} is the ${office} at the start`,
  /**
   * Describes the end of a simulation in a sentence such as "In the end S3 is the leader.", followed by the state of each
   * server. `office` is the protocol's word for its leader, such as "controller".
   */
  end: (office: string, leader: number | null, others: readonly number[], states: ServersByState) => {
    const one = leader === null ? `there is no ${office}` : `S${leader} is the ${office}`;
    const too = others.length === 0 ? "" : `; ${considersItselfText(others, office)}${leader === null ? "" : ", too"}`;
    return `In the end ${one}${too}. ${states.map(({ state, sids }) => `${shortServers(sids)} ${pluralForm(sids, "is", "are")} ${state}`).join("; ")}.`;
  },
  /** States which servers are leaders at the point where a truncated trace ends. */
  atCut: (office: string, leading: readonly number[]) => {
    const [one, ...more] = leading;
    const who = one === undefined ? `there is no ${office}` : `S${one} is the ${office}`;
    return `At the end of the incomplete trace, ${more.length > 0 ? considersItselfText(leading, office) : who}.`;
  },
  /** Added to the heading of the last scenario step if the trace is cut off. */
  upToCut: (at: string | undefined) => (at === undefined ? "until the trace ends" : `${at}, until the trace ends`),
  /** Heading of the section that says how the real software differs from the simulation. */
  today: "In today's releases",
  /** Formats the trace line numbers that are cited after a sentence, such as "lines 4 and 7". */
  lines: (lines: readonly string[]) =>
    `line${lines.length === 1 && !lines[0]?.includes("-") ? "" : "s"} ${list(lines)}`,
  /** Abbreviates a long list of trace line numbers, such as "12 lines from 5 to 40". */
  manyLines: (count: number, first: number, last: number) => `${count} lines from ${first} to ${last}`,
};

/** The shared protocol messages that every language must provide. */
export type ProtocolMessages = typeof texts;
