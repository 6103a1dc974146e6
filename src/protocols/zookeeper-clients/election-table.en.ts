import { orderedLabel } from "../../messages/format-server-lists.ts";
import { pluralForm, servers } from "../../messages/grammar.en.ts";

/**
 * English messages of the election table, shared by the protocols whose servers are clients of a ZooKeeper ensemble.
 */
export const texts = {
  // The following messages appear in the election table's cells, and show what each server is doing.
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

  // The following messages are for the election table's extra column, which shows the znodes in ZooKeeper.
  service: "ZooKeeper",
  lineOf: "znodes of",
  /**
   * Returns the table cell that shows who owns the leader znode, such as "S1's znode", or "S1, epoch 2" for a Kafka
   * controller.
   */
  znodeOf: (sid: number | null, epoch?: number) =>
    sid === null ? "no znode" : epoch === undefined ? `S${sid}'s znode` : `S${sid}, epoch ${epoch}`,
  /**
   * Formats the servers that are queuing for leadership in a Curator election, in order. The list is cut off with "…"
   * after `longest` servers.
   */
  line: (sids: readonly number[], longest: number) =>
    sids.length === 0 ? "no znode" : `${orderedLabel(sids.slice(0, longest))}${sids.length > longest ? " …" : ""}`,

  // The following messages are row labels of the election table.
  ends: (sid: number, why: "request" | "session-expired" | "session-closed") =>
    why === "session-expired" ? `S${sid}'s session ends` : `S${sid}'s znode deleted`,
  race: (sids: readonly number[]) => `${sids.length} race for it`,
  controlsNow: (sids: readonly number[]) => `${servers(sids)} ${pluralForm(sids, "controls", "control")}`,
  leadsNow: (sids: readonly number[]) => `${servers(sids)} ${pluralForm(sids, "leads", "lead")}`,
  oldMessages: (sid: number) => `S${sid}'s old messages`,
};

/** The messages of the election table for the protocols that elect with znodes. Every language must provide them. */
export type ZnodeElectionTableMessages = typeof texts;
