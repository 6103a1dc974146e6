import { formatPartitionSide } from "../shared/lists.ts";
import { formatThousands } from "../shared/numbers.ts";
import { capitalize, pluralForm, shortServers, spellOutCount } from "./grammar.ts";

/**
 * What the boards of all protocols but ZooKeeper's say beside the words that theirs has, in English. `office` is what a
 * protocol calls the one whom it elects: a leader, a controller, a master.
 */
export const en = {
  /** In a cell. */
  waits: "waits",
  cutOff: "cut off",
  /** In a label: the network is split, and who reaches whom. */
  split: (sides: readonly (readonly number[])[]) => `split ${sides.map(formatPartitionSide).join(" | ")}`,
  elected: (sids: readonly number[]) => `${shortServers(sids)} ${pluralForm(sids, "is", "are")} elected`,
  stepsDown: (sids: readonly number[]) => `${shortServers(sids)} ${pluralForm(sids, "steps", "step")} down`,
  stillLeads: (sids: readonly number[]) => `${shortServers(sids)} still ${pluralForm(sids, "leads", "lead")}`,
  inTheEnd: "in the end",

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

export type ProtocolBoardMessages = typeof en;
