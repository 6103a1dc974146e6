import { pluralForm, servers } from "../../../../locales/en/grammar.ts";
import { orderedLabel } from "../../../../locales/shared/lists.ts";

/** In English. */
export const en = {
  // In cells.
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

  // In the column of the service.
  service: "ZooKeeper",
  lineOf: "znodes of",
  /** @param epoch of the controller, where that matters */
  znodeOf: (sid: number | null, epoch?: number) =>
    sid === null ? "no znode" : epoch === undefined ? `S${sid}'s znode` : `S${sid}, epoch ${epoch}`,
  /** Who stands in line, up to so many. */
  line: (sids: readonly number[], longest: number) =>
    sids.length === 0 ? "no znode" : `${orderedLabel(sids.slice(0, longest))}${sids.length > longest ? " …" : ""}`,

  // Labels of rows.
  ends: (sid: number, why: "request" | "session-expired" | "session-closed") =>
    why === "session-expired" ? `S${sid}'s session ends` : `S${sid}'s znode goes`,
  race: (sids: readonly number[]) => `${sids.length} race for it`,
  controlsNow: (sids: readonly number[]) => `${servers(sids)} ${pluralForm(sids, "controls", "control")}`,
  leadsNow: (sids: readonly number[]) => `${servers(sids)} ${pluralForm(sids, "leads", "lead")}`,
  oldMessages: (sid: number) => `S${sid}'s old messages`,
};

/** What a language must provide. */
export type ZnodeBoardMessages = typeof en;
