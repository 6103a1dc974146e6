import { formatThousands } from "../message-helpers/format-numbers.ts";
import { formatPartitionSide } from "../message-helpers/format-server-lists.ts";
import { capitalize, list, plural, pluralForm, servers, shortServers } from "./grammar.ts";
import type { ServersByState } from "./vote-tables.ts";

const considersItselfText = (sids: readonly number[], office: string) =>
  sids.length === 1
    ? `${servers(sids)} considers itself the ${office}`
    : `${servers(sids)} consider themselves the ${office}`;

/** English messages shared by the tables and explanations of all protocols except ZooKeeper's own. */
export const en = {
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
export type ProtocolMessages = typeof en;

/**
 * English labels for the table that shows an election step by step, for protocols other than ZooKeeper's own. An
 * `office` parameter in these messages is the protocol's word for its leader: leader, controller or master.
 */
export const protocolElectionTable = {
  /** Cell text for a running server that has no leader. */
  waits: "waits",
  cutOff: "cut off",
  /** Row label for a network partition, listing its sides. */
  split: (sides: readonly (readonly number[])[]) => `split ${sides.map(formatPartitionSide).join(" | ")}`,
  elected: (sids: readonly number[]) => `${shortServers(sids)} ${pluralForm(sids, "is", "are")} elected`,
  stepsDown: (sids: readonly number[]) => `${shortServers(sids)} ${pluralForm(sids, "steps", "step")} down`,
  stillLeads: (sids: readonly number[]) => `${shortServers(sids)} still ${pluralForm(sids, "leads", "lead")}`,

  failsInOffice: (office: string, leader: number, others: readonly number[]) =>
    `${capitalize(office)} S${leader} fails${others.length === 0 ? "" : ` together with ${shortServers(others)}`}`,
  becomes: (office: string, sid: number) => `S${sid} becomes the ${office}`,
  stays: (office: string, sid: number) => `S${sid} stays the ${office}`,
  isInTheEnd: (office: string, sid: number) => `S${sid} is the ${office} in the end`,
  nobody: (office: string) => `there is no ${office}`,
  several: (office: string, sids: readonly number[]) =>
    `${shortServers(sids)} are ${sids.length === 2 ? "both" : "all"} ${office}s in the end`,

  /**
   * Reports that several servers were leaders at once. `ms` is the duration, or undefined if the overlap lasts until
   * the run ends.
   */
  overlap: (office: string, sids: readonly number[], ms: number | undefined) =>
    `${shortServers(sids)} ${ms === undefined ? "are" : "were"} ${office}s at the same time ${ms === undefined ? "until the run ends" : `for ${formatThousands(ms)} ms`}.`,
  /** Reports the time without a leader. `times` holds the duration of each period, in ms. */
  vacancy: (office: string, times: readonly number[]) => {
    const [first = 0] = times;
    if (times.length === 1) return `No ${office} for ${formatThousands(first)} ms.`;
    return `There were ${times.length} periods with no ${office}, lasting ${formatThousands(times.reduce((sum, ms) => sum + ms, 0))} ms in total.`;
  },
  vacantFromThen: (office: string) => `There is no ${office} for the rest of the run.`,
};

export type ProtocolElectionTableMessages = typeof protocolElectionTable;
