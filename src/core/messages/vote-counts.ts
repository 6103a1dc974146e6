import type { ShownSupport } from "../trace/cluster/quorum.ts";
import type { Vote } from "../trace/format/events.ts";

export interface CandidateCount extends ShownSupport {
  readonly vote: Pick<Vote, "leader">;
  readonly sids: readonly number[];
  readonly isEnough: boolean;
}

/** With more candidates, only those with the highest count are listed. */
const maxListed = 4;

export interface ListedCounts {
  readonly listed: readonly CandidateCount[];
  /** The count that each of the other candidates has, if they all have one server behind them. */
  readonly others: CandidateCount | undefined;
  readonly isCut: boolean;
}

/** `counts` is sorted, with the highest count first. */
export function selectCounts(counts: readonly CandidateCount[]): ListedCounts {
  const lowest = counts.at(-1);
  const singles = counts.slice(1).filter(({ sids, have }) => sids.length === 1 && have === lowest?.have);
  const others = singles.length > 2 ? singles[0] : undefined;
  const listed = others ? counts.filter((count) => !singles.includes(count)) : counts;
  const highest = listed.filter(({ have }) => have === counts[0]?.have);
  if (listed.length <= maxListed || highest.length === listed.length) return { listed, others, isCut: false };
  return { listed: highest, others: undefined, isCut: true };
}

export function isOneVoteEach(counts: readonly CandidateCount[]): boolean {
  const isOne = ({ sids, unit, have }: CandidateCount) => sids.length === 1 && (unit === "groups" || have === 1);
  return counts.length > 1 && counts.every((count) => isOne(count) && !count.isEnough);
}
