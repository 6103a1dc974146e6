import type { Support } from "../../trace/cluster/quorum.ts";
import type { Vote } from "../../trace/format/events.ts";

/** The servers that hold the same vote. */
export interface CandidateCount extends Support {
  readonly vote: Vote;
  readonly sids: readonly number[];
  readonly isEnough: boolean;
}

/** Returns true if there are several candidates, each has exactly one vote, and one vote is not enough to win. */
export function isOneEach(counts: readonly CandidateCount[]): boolean {
  return counts.length > 1 && counts.every(({ sids, isEnough }) => sids.length === 1 && !isEnough);
}
