/** How long service was gone, and who leads since. */

import type { ElectionSummary, LogPoint } from "../../logs/model/election-summary.ts";
import { isReelection } from "../facts/reelections.ts";
import type { LeaderChange } from "../model/diagnosis.ts";

/**
 * Every loss of a leader, with the time to recovery: elections of which none brought service back belong together, and
 * the first of them is when it was lost.
 *
 * @param logged servers whose logs are there: only a leader's own tells when a quorum was synchronised
 */
export function findLeaderChanges(elections: readonly ElectionSummary[], logged: ReadonlySet<number>): LeaderChange[] {
  const changes: LeaderChange[] = [];
  let before: number | null = null;
  let lost: LogPoint | undefined;
  let isLoss = false;
  // Of supporters without a log nobody knows when they were synchronised: their leader does.
  let isUnseen = false;
  for (const election of elections) {
    const { number, start, outcome, established, withoutServiceMs } = election;
    // Whoever finds a leader loses nobody anything, unless that one had no quorum yet.
    if (outcome.kind === "none" || outcome.kind === "unknown" || (outcome.kind === "joined" && !lost)) continue;
    lost ??= start;
    isLoss ||= isReelection(election);
    isUnseen ||= logged.size > 0 && outcome.kind === "elected" && outcome.supporters.some((sid) => !logged.has(sid));
    const { leader } = outcome;
    const isKnown = logged.size === 0 || logged.has(leader);
    if (!established && isKnown) continue;
    // That a leader came back which others lost only its own log can show.
    if (isLoss && (isKnown || (before !== null && before !== leader))) {
      const outageMs = isUnseen ? undefined : withoutServiceMs;
      const recoveryMs = established ? (outageMs ?? established.ms - lost.ms) : null;
      changes.push({ election: number, at: lost.at, leader, before, recoveryMs });
    }
    [before, lost, isLoss, isUnseen] = [leader, undefined, false, false];
  }
  return changes;
}
