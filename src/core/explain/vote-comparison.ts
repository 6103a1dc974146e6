import { firstDifference } from "../trace/cluster/compare-votes.ts";
import type { Rule, Vote } from "../trace/format/events.ts";
import type { Comparison } from "./explanation.ts";

/** Undefined if either vote is missing or is an observer's empty vote. */
export function comparisonOf(vote: Vote | null, against: Vote | null, rule?: Rule): Comparison | undefined {
  if (vote?.leader == null || against?.leader == null) return undefined;
  return {
    rule: rule ?? firstDifference(vote, against),
    peerEpoch: [vote.peerEpoch, against.peerEpoch],
    zxid: [vote.zxid, against.zxid],
    sid: [vote.leader, against.leader],
  };
}

/** A field that was higher in the worse vote, but was never compared. */
export function findUncomparedField(comparison: Comparison): "zxid" | "sid" | undefined {
  const { rule } = comparison;
  if (rule !== "peerEpoch" && rule !== "zxid") return undefined;
  const [worse, better] = comparison[rule][0] < comparison[rule][1] ? ([0, 1] as const) : ([1, 0] as const);
  return (["zxid", "sid"] as const).find((field) => comparison[field][worse] > comparison[field][better]);
}
