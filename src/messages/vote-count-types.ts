import type { Support } from "../trace/cluster/quorum.ts";
import type { Vote } from "../trace/format/events.ts";

/** One candidate in an election, and the servers that vote for it. */
export interface CandidateCount extends Support {
  readonly vote: Pick<Vote, "leader">;
  readonly sids: readonly number[];
  readonly isEnough: boolean;
}

/** Returns true if the votes are completely split: several candidates have one vote each, and nobody wins. */
export function isOneVoteEach(counts: readonly CandidateCount[]): boolean {
  return counts.length > 1 && counts.every(({ sids, isEnough }) => sids.length === 1 && !isEnough);
}
