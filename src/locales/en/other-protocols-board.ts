import { sideText } from "../shared/lists.ts";
import { grouped } from "../shared/numbers.ts";
import { capital, form, inWords, shortServers } from "./grammar.ts";

/**
 * What the boards of all protocols but ZooKeeper's say beside the words that theirs has, in English. `office` is what a
 * protocol calls the one whom it elects: a leader, a controller, a master.
 */
export const en = {
  /** In a cell. */
  waits: "waits",
  cutOff: "cut off",
  /** In a label: the network is split, and who reaches whom. */
  split: (sides: readonly (readonly number[])[]) => `split ${sides.map(sideText).join(" | ")}`,
  elected: (sids: readonly number[]) => `${shortServers(sids)} ${form(sids, "is", "are")} elected`,
  stepsDown: (sids: readonly number[]) => `${shortServers(sids)} ${form(sids, "steps", "step")} down`,
  stillLeads: (sids: readonly number[]) => `${shortServers(sids)} still ${form(sids, "leads", "lead")}`,
  inTheEnd: "in the end",

  failsInOffice: (office: string, leader: number, others: readonly number[]) =>
    `${capital(office)} S${leader} fails${others.length === 0 ? "" : `, and ${shortServers(others)} with it`}`,
  becomes: (office: string, sid: number) => `S${sid} becomes the ${office}`,
  stays: (office: string, sid: number) => `S${sid} stays the ${office}`,
  isInTheEnd: (office: string, sid: number) => `S${sid} is the ${office} in the end`,
  nobody: (office: string) => `there is no ${office}`,
  several: (office: string, sids: readonly number[]) =>
    `there are ${inWords(sids.length)} ${office}s at once, ${shortServers(sids)}`,

  /** @param ms undefined: to the end */
  overlap: (office: string, sids: readonly number[], ms: number | undefined) =>
    `${capital(inWords(sids.length))} ${office}s at once, ${shortServers(sids)}: ${ms === undefined ? "to the end" : `for ${grouped(ms)} ms`}.`,
  /** @param times for how long each time, in ms */
  vacancy: (office: string, times: readonly number[]) => {
    const [first = 0] = times;
    if (times.length === 1) return `No ${office} for ${grouped(first)} ms.`;
    return `No ${office} ${times.length} times, for ${grouped(times.reduce((sum, ms) => sum + ms, 0))} ms in all.`;
  },
  vacantFromThen: (office: string) => `No ${office} from then on.`,
};

export type ProtocolBoardWords = typeof en;
