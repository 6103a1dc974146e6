/** Counts how many more voters may fail. */
import { countFailuresToLoseQuorum, majorityOf } from "../../core/trace/cluster/quorum.ts";
import {
  type EnsembleView,
  findRivalFiles,
  hasNonVoterWeight,
  hasUnsyncedFollowers,
  isHierarchical,
  isWeightKnown,
} from "./ensemble.ts";
import type { QuorumStatus } from "./json-types.ts";
import { isVoter, type Member } from "./members.ts";

/** The ensemble must have a leader. */
export function assessQuorum(view: EnsembleView): QuorumStatus {
  const { leader, followers, voters, votersNotAsked } = view;
  // An upper limit on the serving followers: those that answered, plus the voters that were not queried. The leader's
  // own count can be too high, because a frozen follower stays in it for syncLimit ticks.
  const maxFollowers = followers.length + votersNotAsked;
  const isKnown = votersNotAsked === 0 || leader?.synced !== undefined;
  const serving = isKnown ? 1 + Math.min(maxFollowers, leader?.synced ?? maxFollowers) : null;
  const spare = isHierarchical(view) ? countSpareInGroups(view) : (serving ?? 0) - majorityOf(voters);
  const isCounted = spare !== undefined && !hasNonVoterWeight(view);
  const mayFail = isCounted ? Math.min(spare, ...countSpareInRivalFiles(view)) : undefined;
  let assumes: QuorumStatus["assumes"] = null;
  if (view.areVotersAssumed) assumes = "members";
  else if (!isWeightKnown(view)) assumes = "majority";
  return { voters, serving, mayFail: mayFail !== undefined && mayFail >= 0 ? mayFail : null, assumes };
}

/** Returns undefined if it is not known exactly which servers are working. */
function countSpareInGroups(view: EnsembleView): number | undefined {
  const { membership, unmatched, votersNotAsked } = view;
  if (!membership || !unmatched || votersNotAsked > 0 || hasUnsyncedFollowers(view)) return undefined;
  return countSpare(membership.members, view);
}

function countSpareInRivalFiles(view: EnsembleView): number[] {
  return findRivalFiles(view, "serving").map(({ membership }) => countSpare(membership.members, view));
}

/** The result is negative if the servers that answered as serving are no quorum. */
function countSpare(members: readonly Member[], { leader, followers }: EnsembleView): number {
  const serving = new Set([leader, ...followers].map((report) => report?.sid));
  return countFailuresToLoseQuorum(members.filter(isVoter), (sid) => serving.has(sid)) - 1;
}
