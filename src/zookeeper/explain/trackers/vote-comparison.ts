import { firstDifference } from "../../../trace/cluster/compare-votes.ts";
import type { Rule, Vote } from "../../../trace/format/events.ts";
import type { Comparison } from "../explanation.ts";

/**
 * Compares two votes field by field. Returns undefined if either is missing or is an observer's empty vote.
 *
 * @param rule what decided the comparison according to the trace, such as "zxid"; defaults to the first field that
 * differs
 */
export function comparisonOf(vote: Vote | null, against: Vote | null, rule?: Rule): Comparison | undefined {
  if (vote?.leader == null || against?.leader == null) return undefined;
  return {
    rule: rule ?? firstDifference(vote, against),
    peerEpoch: [vote.peerEpoch, against.peerEpoch],
    zxid: [vote.zxid, against.zxid],
    sid: [vote.leader, against.leader],
  };
}
