/** Finds the leader changes, and the length of each outage. */

import type { ElectionSummary, LogPoint } from "../../logs/model/election-summary.ts";
import { isReelection } from "../ensemble-state/elections-after-leader-loss.ts";
import type { LeaderChange } from "../model/diagnosis.ts";

/**
 * Returns every loss of a leader, with the length of the outage. Several elections within one outage count as one
 * change.
 *
 * @param sidsWithLog the ids of the servers whose log is in the input
 */
export function findLeaderChanges(
  elections: readonly ElectionSummary[],
  sidsWithLog: ReadonlySet<number>,
): LeaderChange[] {
  const changes: LeaderChange[] = [];
  let before: number | null = null;
  let outageStart: LogPoint | undefined;
  let isLoss = false;
  // True if a server that voted for the new leader has no log in the input. The outage is then assumed to end when that
  // leader has a quorum.
  let isVoterLogMissing = false;
  for (const election of elections) {
    const { number, start, outcome, established, withoutServiceMs } = election;
    // A server that merely joins an existing leader does not start an outage, but it can end one.
    if (outcome.kind === "none" || outcome.kind === "unknown" || (outcome.kind === "joined" && !outageStart)) continue;
    outageStart ??= start;
    isLoss ||= isReelection(election);
    isVoterLogMissing ||=
      sidsWithLog.size > 0 && outcome.kind === "elected" && outcome.supporters.some((sid) => !sidsWithLog.has(sid));
    const { leader } = outcome;
    const hasLeaderLog = sidsWithLog.size === 0 || sidsWithLog.has(leader);
    if (!established && hasLeaderLog) continue;
    // Without the new leader's log, report a leader change only if the previous leader is known to be a different
    // server.
    if (isLoss && (hasLeaderLog || (before !== null && before !== leader))) {
      const outageMs = isVoterLogMissing ? undefined : withoutServiceMs;
      const recoveryMs = established ? (outageMs ?? established.ms - outageStart.ms) : null;
      changes.push({ election: number, at: outageStart.at, leader, before, recoveryMs });
    }
    [before, outageStart, isLoss, isVoterLogMissing] = [leader, undefined, false, false];
  }
  return changes;
}
