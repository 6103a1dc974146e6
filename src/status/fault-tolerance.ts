import { majorityOf } from "../trace/cluster/quorum.ts";
import { type EnsembleView, hasUnsyncedFollowers, isHierarchical } from "./merge-server-reports.ts";
import { isVoter, type Member } from "./parse-ensemble-members.ts";
import type { QuorumStatus } from "./status-json-types.ts";

/** The ensemble must have a leader. */
export function assessQuorum(view: EnsembleView): QuorumStatus {
  const { leader, followers, membership, voters, votersNotAsked } = view;
  // An upper limit on the serving followers: those that answered, plus the voters that were not queried. The leader's
  // own count can be too high, because a frozen follower stays in it for syncLimit ticks.
  const maxFollowers = followers.length + votersNotAsked;
  const isKnown = votersNotAsked === 0 || leader?.synced !== undefined;
  const serving = isKnown ? 1 + Math.min(maxFollowers, leader?.synced ?? maxFollowers) : null;
  const spare = isHierarchical(view) ? countSpareInGroups(view) : (serving ?? 0) - majorityOf(voters);
  const assumes = view.areVotersAssumed ? "members" : (membership?.votersOnly ?? true) ? "majority" : null;
  return { voters, serving, mayFail: spare >= 0 ? spare : null, assumes };
}

/** Returns -1 if it is not known exactly which servers are working. */
function countSpareInGroups(view: EnsembleView): number {
  const { leader, followers, membership, unmatched, votersNotAsked } = view;
  if (!membership || !unmatched || votersNotAsked > 0 || hasUnsyncedFollowers(view)) return -1;
  const serving = new Set([leader, ...followers].map((report) => report?.sid));
  return countFailuresToLoseQuorum(membership.members.filter(isVoter), (sid) => serving.has(sid)) - 1;
}

/** The fewest failures that break a quorum with groups and weights (QuorumHierarchical.containsQuorum). */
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
