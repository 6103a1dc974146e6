import { pluralForm, servers } from "../../../../locales/en/grammar.ts";
import { orderedLabel } from "../../../../locales/shared/lists.ts";

/** English board messages shared by the protocols that use the ZooKeeper service. */
export const en = {
  // Text for the servers' cells.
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

  // Text for the ZooKeeper column.
  service: "ZooKeeper",
  lineOf: "znodes of",
  /** Names the owner of the leader znode, with the controller epoch if one is given. */
  znodeOf: (sid: number | null, epoch?: number) =>
    sid === null ? "no znode" : epoch === undefined ? `S${sid}'s znode` : `S${sid}, epoch ${epoch}`,
  /** Lists the queue, showing at most `longest` servers. */
  line: (sids: readonly number[], longest: number) =>
    sids.length === 0 ? "no znode" : `${orderedLabel(sids.slice(0, longest))}${sids.length > longest ? " …" : ""}`,

  // Labels for the rows of the board.
  ends: (sid: number, why: "request" | "session-expired" | "session-closed") =>
    why === "session-expired" ? `S${sid}'s session ends` : `S${sid}'s znode deleted`,
  race: (sids: readonly number[]) => `${sids.length} race for it`,
  controlsNow: (sids: readonly number[]) => `${servers(sids)} ${pluralForm(sids, "controls", "control")}`,
  leadsNow: (sids: readonly number[]) => `${servers(sids)} ${pluralForm(sids, "leads", "lead")}`,
  oldMessages: (sid: number) => `S${sid}'s old messages`,
};

/** The board messages that every language must provide for the protocols that elect with znodes. */
export type ZnodeBoardMessages = typeof en;
