import { firstDifference } from "../../../trace/cluster/vote-order.ts";
import type { Rule, Vote } from "../../../trace/format/events.ts";
import type { Comparison } from "../../facts/explanation.ts";

/**
 * Two votes with what decided between them; undefined where one of them is none.
 *
 * @param rule as the trace has it; without it, the first number in which they differ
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
