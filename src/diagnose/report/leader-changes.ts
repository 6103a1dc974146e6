/** Finds the leader changes, and the length of each outage. */

import type { ElectionSummary, LogPoint } from "../../logs/model/election-summary.ts";
import { isReelection } from "../ensemble-state/reelections.ts";
import type { LeaderChange } from "../model/diagnosis.ts";

/**
 * Returns every loss of a leader, with its recovery time. Consecutive elections count as one change until one of them
 * restores service.
 *
 * @param logged the servers that have a log; only the leader's own log shows when a quorum was synchronized
 */
export function findLeaderChanges(elections: readonly ElectionSummary[], logged: ReadonlySet<number>): LeaderChange[] {
  const changes: LeaderChange[] = [];
  let before: number | null = null;
  let lost: LogPoint | undefined;
  let isLoss = false;
  // Whether the log of a server that voted for the new leader is missing. In that case, the outage is measured up to
  // the moment when the leader had a quorum.
  let isUnseen = false;
  for (const election of elections) {
    const { number, start, outcome, established, withoutServiceMs } = election;
    // Joining an existing leader is not an outage, unless that leader had no quorum yet.
    if (outcome.kind === "none" || outcome.kind === "unknown" || (outcome.kind === "joined" && !lost)) continue;
    lost ??= start;
    isLoss ||= isReelection(election);
    isUnseen ||= logged.size > 0 && outcome.kind === "elected" && outcome.supporters.some((sid) => !logged.has(sid));
    const { leader } = outcome;
    const isKnown = logged.size === 0 || logged.has(leader);
    if (!established && isKnown) continue;
    // Without the new leader's log, report a change only if the leader is known to differ from the previous one.
    if (isLoss && (isKnown || (before !== null && before !== leader))) {
      const outageMs = isUnseen ? undefined : withoutServiceMs;
      const recoveryMs = established ? (outageMs ?? established.ms - lost.ms) : null;
      changes.push({ election: number, at: lost.at, leader, before, recoveryMs });
    }
    [before, lost, isLoss, isUnseen] = [leader, undefined, false, false];
  }
  return changes;
}
