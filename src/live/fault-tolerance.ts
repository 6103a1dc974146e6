/** Computes how many more voters may fail before the ensemble loses its quorum. */
import { majorityOf } from "../trace/cluster/quorum.ts";
import { isVoter, type Member } from "./membership.ts";
import { type EnsembleView, hasUnsyncedFollowers, isHierarchical } from "./merge-server-reports.ts";
import type { QuorumStatus } from "./status-json-types.ts";

/** Returns the quorum status of an ensemble that has a leader. */
export function assessQuorum(view: EnsembleView): QuorumStatus {
  const { leader, followers, membership, voters, votersNotAsked } = view;
  // There are two follower counts: `possible`, and the count that the leader reports. Use the lower count, because the
  // leader keeps counting a paused follower for syncLimit ticks.
  const possible = followers.length + votersNotAsked;
  const isKnown = votersNotAsked === 0 || leader?.synced !== undefined;
  const serving = isKnown ? 1 + Math.min(possible, leader?.synced ?? possible) : null;
  const spare = isHierarchical(view) ? countSpareInGroups(view) : (serving ?? 0) - majorityOf(voters);
  const assumes = view.areVotersAssumed ? "members" : (membership?.votersOnly ?? true) ? "majority" : null;
  return { voters, serving, mayFail: spare >= 0 ? spare : null, assumes };
}

/**
 * Returns how many more voters may fail before a hierarchical quorum is lost. Returns -1 if it is not known exactly
 * which voters are serving.
 */
function countSpareInGroups(view: EnsembleView): number {
  const { leader, followers, membership, unmatched, votersNotAsked } = view;
  if (!membership || !unmatched || votersNotAsked > 0 || hasUnsyncedFollowers(view)) return -1;
  const serving = new Set([leader, ...followers].map((report) => report?.sid));
  return countFailuresToLoseQuorum(membership.members.filter(isVoter), (sid) => serving.has(sid)) - 1;
}

/**
 * Returns the smallest number of server failures that destroys a hierarchical quorum
 * (QuorumHierarchical.containsQuorum). This assumes the worst case: the servers with the highest weight fail, in the
 * groups that are closest to losing their majority.
 */
export function countFailuresToLoseQuorum(voters: readonly Member[], isUp: (sid: number) => boolean): number {
  const sum = (numbers: readonly number[]) => numbers.reduce((total, number) => total + number, 0);
  const weightsOf = (members: readonly Member[]) => members.map(({ weight = 1 }) => weight);
  const failuresByGroup = [...new Set(voters.map(({ group }) => group))].flatMap((id) => {
    const group = voters.filter((voter) => voter.group === id);
    const total = sum(weightsOf(group));
    const up = weightsOf(group.filter(({ sid }) => isUp(sid))).sort((a, b) => b - a);
    return total > 0 ? up.filter((_, failed) => 2 * sum(up.slice(failed)) > total).length : [];
  });
  const groupsToLose = failuresByGroup.length - majorityOf(failuresByGroup.length) + 1;
  return sum(failuresByGroup.sort((a, b) => a - b).slice(0, groupsToLose));
}
