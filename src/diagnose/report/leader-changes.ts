/** Finds the leader changes, and the length of each outage. */

import type { ElectionSummary, LogPoint } from "../../logs/model/election-summary.ts";
import { isReelection } from "../ensemble-state/reelections.ts";
import type { LeaderChange } from "../model/diagnosis.ts";

/**
 * Returns every loss of a leader, with the length of the outage. Several elections within one outage count as one
 * change.
 *
 * @param logged the ids of the servers whose log is in the input
 */
export function findLeaderChanges(elections: readonly ElectionSummary[], logged: ReadonlySet<number>): LeaderChange[] {
  const changes: LeaderChange[] = [];
  let before: number | null = null;
  let lost: LogPoint | undefined;
  let isLoss = false;
  // True if the input lacks the log of one of the new leader's voters. The outage then counts as over when the leader
  // has a quorum.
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
    // If the new leader's log is missing, report a change only if a different server is known to have led before.
    if (isLoss && (isKnown || (before !== null && before !== leader))) {
      const outageMs = isUnseen ? undefined : withoutServiceMs;
      const recoveryMs = established ? (outageMs ?? established.ms - lost.ms) : null;
      changes.push({ election: number, at: lost.at, leader, before, recoveryMs });
    }
    [before, lost, isLoss, isUnseen] = [leader, undefined, false, false];
  }
  return changes;
}
