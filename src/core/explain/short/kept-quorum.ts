import type { Timeline } from "../../timeline/timeline.ts";
import { isQuorum, shownSupportOf } from "../../trace/cluster/quorum.ts";
import { parseStep } from "../../trace/parse-step.ts";
import type { ZooKeeperSegment } from "../../trace/trace-view.ts";
import { type KeptQuorumClaim, type Placed, place } from "./statements.ts";

/** Undefined unless a follower fails in this step, and its leader stays. */
export function findKeptQuorum(timeline: Timeline, segment: ZooKeeperSegment): (KeptQuorumClaim & Placed) | undefined {
  const { view, terms } = timeline;
  const { step, settled, from, to } = segment;
  const failed = parseStep(step?.action).fail;
  const leader = settled?.event.leader;
  if (!failed || !settled || leader == null) return undefined;
  const hasElection = terms.some(({ began }) => began && began.index >= from && began.index < to);
  if (hasElection || !timeline.followersAt(leader, from).some((sid) => failed.includes(sid))) return undefined;
  const support = shownSupportOf(view.clusterAt(to), [leader, ...timeline.followersAt(leader, to)]);
  if (!isQuorum(support)) return undefined;
  return { kind: "keeps-quorum", leader, support, ...place(view, [settled.index]) };
}
