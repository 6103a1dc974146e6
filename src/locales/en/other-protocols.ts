import { formatPartitionSide } from "../shared/lists.ts";
import { formatThousands } from "../shared/numbers.ts";
import { capitalize, list, plural, pluralForm, serverList, servers, shortServers, spellOutCount } from "./grammar.ts";
import type { ServersByState } from "./tables.ts";

const takes = (sids: readonly number[], office: string) =>
  sids.length === 1
    ? `${servers(sids)} takes itself for the ${office}`
    : `${servers(sids)} take themselves for the ${office}`;

/** What frames the tables and explanations of all protocols but ZooKeeper's own, in English. */
export const en = {
  /** Whom most protocols elect. */
  leader: "leader",
  servers: (count: number) => plural(count, "server"),
  /** @param office what the protocol calls the one whom it elects: a leader, a controller, a master */
  inOffice: (office: string, sid: number) => `S${sid} is the ${office} at the start`,
  /** @param others who believe to be in office, and are not the one who is */
  end: (office: string, leader: number | null, others: readonly number[], states: ServersByState) => {
    const one = leader === null ? `nobody is the ${office}` : `S${leader} is the ${office}`;
    const too = others.length === 0 ? "" : `; ${takes(others, office)}${leader === null ? "" : ", too"}`;
    return `In the end ${one}${too}: ${states.map(({ state, sids }) => `${state} ${serverList(sids)}`).join("; ")}.`;
  },
  /** The answer to a trace that is cut short. */
  atCut: (office: string, leading: readonly number[]) => {
    const [one, ...more] = leading;
    const who = one === undefined ? `nobody is the ${office}` : `S${one} is the ${office}`;
    return `Where the trace is cut, ${more.length > 0 ? takes(leading, office) : who}.`;
  },
  /** Beside the heading of the step in which a trace is cut short. */
  upToCut: (at: string | undefined) => (at === undefined ? "up to the cut" : `${at}, up to the cut`),
  /** Above what is no longer so, or is left out. */
  today: "In today's releases",
  /** Of the trace, which prove a sentence. */
  lines: (lines: readonly string[]) =>
    `line${lines.length === 1 && !lines[0]?.includes("-") ? "" : "s"} ${list(lines)}`,
  /** Of very many only how many there are, and the first and the last. */
  manyLines: (count: number, first: number, last: number) => `${count} lines from ${first} to ${last}`,
};

/** What a language must provide. */
export type ProtocolMessages = typeof en;

/**
 * What the boards of all protocols but ZooKeeper's say beside the words that theirs has, in English. `office` is what a
 * protocol calls the one whom it elects: a leader, a controller, a master.
 */
export const protocolBoard = {
  /** In a cell. */
  waits: "waits",
  cutOff: "cut off",
  /** In a label: the network is split, and who reaches whom. */
  split: (sides: readonly (readonly number[])[]) => `split ${sides.map(formatPartitionSide).join(" | ")}`,
  elected: (sids: readonly number[]) => `${shortServers(sids)} ${pluralForm(sids, "is", "are")} elected`,
  stepsDown: (sids: readonly number[]) => `${shortServers(sids)} ${pluralForm(sids, "steps", "step")} down`,
  stillLeads: (sids: readonly number[]) => `${shortServers(sids)} still ${pluralForm(sids, "leads", "lead")}`,

  failsInOffice: (office: string, leader: number, others: readonly number[]) =>
    `${capitalize(office)} S${leader} fails${others.length === 0 ? "" : `, and ${shortServers(others)} with it`}`,
  becomes: (office: string, sid: number) => `S${sid} becomes the ${office}`,
  stays: (office: string, sid: number) => `S${sid} stays the ${office}`,
  isInTheEnd: (office: string, sid: number) => `S${sid} is the ${office} in the end`,
  nobody: (office: string) => `there is no ${office}`,
  several: (office: string, sids: readonly number[]) =>
    `there are ${spellOutCount(sids.length)} ${office}s at once, ${shortServers(sids)}`,

  /** @param ms undefined: to the end */
  overlap: (office: string, sids: readonly number[], ms: number | undefined) =>
    `${capitalize(spellOutCount(sids.length))} ${office}s at once, ${shortServers(sids)}: ${ms === undefined ? "to the end" : `for ${formatThousands(ms)} ms`}.`,
  /** @param times for how long each time, in ms */
  vacancy: (office: string, times: readonly number[]) => {
    const [first = 0] = times;
    if (times.length === 1) return `No ${office} for ${formatThousands(first)} ms.`;
    return `No ${office} ${times.length} times, for ${formatThousands(times.reduce((sum, ms) => sum + ms, 0))} ms in all.`;
  },
  vacantFromThen: (office: string) => `No ${office} from then on.`,
};

export type ProtocolBoardMessages = typeof protocolBoard;
