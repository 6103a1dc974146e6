import type { Support } from "../trace/cluster/quorum.ts";
import type { Vote } from "../trace/format/events.ts";

export interface CandidateCount extends Support {
  readonly vote: Pick<Vote, "leader">;
  readonly sids: readonly number[];
  readonly isEnough: boolean;
}

export function isOneVoteEach(counts: readonly CandidateCount[]): boolean {
  return counts.length > 1 && counts.every(({ sids, isEnough }) => sids.length === 1 && !isEnough);
}
