/** Finds the leader changes, and the length of each outage. */

import type { ElectionSummary, LogPoint } from "../../logs/election-summary.ts";
import { isReelection } from "../facts/failovers.ts";
import type { LeaderChange } from "../model/diagnosis.ts";

/**
 * Returns each loss of a leader after which a leader was elected again, with the length of the outage. Several
 * elections within one outage count as one change.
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
  // True if the input lacks the log of a server that voted for the new leader. In that case, the outage is measured up
  // to the moment when the new leader has a quorum.
  let isVoterLogMissing = false;
  for (const election of elections) {
    const { number, start, outcome, established, withoutServiceMs } = election;
    // Skip elections without a known winner. Also skip a server that only joins the current leader, unless an outage is
    // in progress: then the join can be the end of the outage.
    if (outcome.kind === "none" || outcome.kind === "unknown" || (outcome.kind === "joined" && !outageStart)) continue;
    outageStart ??= start;
    isLoss ||= isReelection(election);
    isVoterLogMissing ||=
      sidsWithLog.size > 0 && outcome.kind === "elected" && outcome.supporters.some((sid) => !sidsWithLog.has(sid));
    const { leader } = outcome;
    const hasLeaderLog = sidsWithLog.size === 0 || sidsWithLog.has(leader);
    if (!established && hasLeaderLog) continue;
    // The input may lack the new leader's log. In that case, a change is reported only when the old and the new leader
    // are known to be different servers.
    if (isLoss && (hasLeaderLog || (before !== null && before !== leader))) {
      const outageMs = isVoterLogMissing ? undefined : withoutServiceMs;
      const recoveryMs = established ? (outageMs ?? established.ms - outageStart.ms) : null;
      changes.push({ election: number, at: outageStart.at, leader, before, recoveryMs });
    }
    [before, outageStart, isLoss, isVoterLogMissing] = [leader, undefined, false, false];
  }
  return changes;
}
