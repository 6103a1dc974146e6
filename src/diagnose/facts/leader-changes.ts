import type { ElectionSummary, LogPoint } from "../../logs/election-summary.ts";
import type { StateReason } from "../../trace/format/events.ts";
import type { LeaderChange } from "../model/diagnosis.ts";

export function isLoss(reason: StateReason): boolean {
  return reason !== "start" && reason !== "restart" && reason !== "heard";
}

/** Whether the leader was lost. The same server may have been elected again. */
export function isReelection({ looking, outcome }: ElectionSummary): boolean {
  return outcome.kind !== "joined" && looking.some(({ reason }) => isLoss(reason));
}

/** Several elections within one outage count as one change. */
export function findLeaderChanges(
  elections: readonly ElectionSummary[],
  sidsWithLog: ReadonlySet<number>,
): LeaderChange[] {
  const changes: LeaderChange[] = [];
  let before: number | null = null;
  let outageStart: LogPoint | undefined;
  let wasLost = false;
  // Without the log of a voter, the outage is measured until the new leader has a quorum.
  let isVoterLogMissing = false;
  for (const election of elections) {
    const { number, start, outcome, established, withoutServiceMs } = election;
    // A server that only joins the leader is no change, but the join can end an outage.
    if (outcome.kind === "none" || outcome.kind === "unknown" || (outcome.kind === "joined" && !outageStart)) continue;
    outageStart ??= start;
    wasLost ||= isReelection(election);
    isVoterLogMissing ||=
      sidsWithLog.size > 0 && outcome.kind === "elected" && outcome.supporters.some((sid) => !sidsWithLog.has(sid));
    const { leader } = outcome;
    const hasLeaderLog = sidsWithLog.size === 0 || sidsWithLog.has(leader);
    if (!established && hasLeaderLog) continue;
    // Without the new leader's log, a change counts only if the old leader is known to be another server.
    if (wasLost && (hasLeaderLog || (before !== null && before !== leader))) {
      const outageMs = isVoterLogMissing ? undefined : withoutServiceMs;
      const recoveryMs = established ? (outageMs ?? established.ms - outageStart.ms) : null;
      changes.push({ election: number, at: outageStart.at, leader, before, recoveryMs });
    }
    [before, outageStart, wasLost, isVoterLogMissing] = [leader, undefined, false, false];
  }
  return changes;
}
