import { orderedLabel } from "../../messages/format-server-lists.ts";
import { pluralForm, servers } from "../../messages/grammar.en.ts";

export const texts = {
  // Cells of the servers.
  woken: "woken",
  creates: "creates",
  late: "too late",
  cutOff: "cut off",
  waits: "waits",
  watches: "watches",
  watchesWhom: (sid: number) => `watches S${sid}`,
  first: "first",
  refuses: "refuses",
  leads: "LEADS",
  controls: "CONTROLS",

  // The column of ZooKeeper's znodes.
  service: "ZooKeeper",
  lineOf: "znodes of",
  znodeOf: (sid: number | null, epoch?: number) =>
    sid === null ? "no znode" : epoch === undefined ? `S${sid}'s znode` : `S${sid}, epoch ${epoch}`,
  line: (sids: readonly number[], longest: number) =>
    sids.length === 0 ? "no znode" : `${orderedLabel(sids.slice(0, longest))}${sids.length > longest ? " …" : ""}`,

  // Row labels.
  ends: (sid: number, why: "request" | "session-expired" | "session-closed") =>
    why === "session-expired" ? `S${sid}'s session ends` : `S${sid}'s znode deleted`,
  race: (sids: readonly number[]) => `${sids.length} race for it`,
  controlsNow: (sids: readonly number[]) => `${servers(sids)} ${pluralForm(sids, "controls", "control")}`,
  leadsNow: (sids: readonly number[]) => `${servers(sids)} ${pluralForm(sids, "leads", "lead")}`,
  oldMessages: (sid: number) => `S${sid}'s old messages`,
};

export type ZnodeElectionTableMessages = typeof texts;
