import type { Support } from "../../trace/cluster/quorum.ts";
import type { Vote } from "../../trace/format/events.ts";

/** The servers that hold the same vote. */
export interface CandidateCount extends Support {
  readonly vote: Vote;
  readonly sids: readonly number[];
  readonly isEnough: boolean;
}

/** Returns whether each of several candidates has exactly one vote, and none has won with it. */
export function isOneEach(counts: readonly CandidateCount[]): boolean {
  return counts.length > 1 && counts.every(({ sids, isEnough }) => sids.length === 1 && !isEnough);
}
