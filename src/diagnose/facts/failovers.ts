import type { ElectionSummary } from "../../logs/election-summary.ts";
import type { StateReason } from "../../trace/format/events.ts";

export function isLoss(reason: StateReason): boolean {
  return reason !== "start" && reason !== "restart" && reason !== "heard";
}

/** Whether the leader was lost. The same server may have been elected again. */
export function isReelection({ looking, outcome }: ElectionSummary): boolean {
  return outcome.kind !== "joined" && looking.some(({ reason }) => isLoss(reason));
}
