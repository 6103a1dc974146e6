import { formatThousands } from "../core/messages/format-numbers.ts";
import { formatPartitionSide } from "../core/messages/format-server-lists.ts";
import { capitalize, pluralForm, shortServers } from "../core/messages/grammar.en.ts";

/** For the protocols other than ZooKeeper's own. `office` is the protocol's word: leader, controller or master. */
export const messages = {
  /** The cell of a running server that has no leader. */
  waits: "waits",
  cutOff: "cut off",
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

  overlap: (office: string, sids: readonly number[], ms: number | undefined) =>
    `${shortServers(sids)} ${ms === undefined ? "are" : "were"} ${office}s at the same time ${ms === undefined ? "until the run ends" : `for ${formatThousands(ms)} ms`}.`,
  /** `after` is the label of a step. */
  vacancy: (office: string, ms: number, after: string | undefined) =>
    `No ${office} for ${formatThousands(ms)} ms${after ? ` after "${after}"` : ""}.`,
  /** `times` holds the length of each period, in ms. */
  vacancies: (office: string, times: readonly number[]) =>
    `There were ${times.length} periods with no ${office}, lasting ${formatThousands(times.reduce((sum, ms) => sum + ms, 0))} ms in total.`,
  vacantFromThen: (office: string) => `There is no ${office} for the rest of the run.`,
};

export type ProtocolElectionTableMessages = typeof messages;
