/** Simple reference implementations of vote order and quorums. */

import type { GroupSupport, Support } from "../../../../src/core/trace/cluster/quorum.ts";
import type { Rule, TraceCluster, TraceServer, Vote } from "../../../../src/core/trace/format/events.ts";

export function participants(cluster: TraceCluster): TraceServer[] {
  return cluster.servers.filter(({ role }) => role === "participant");
}

export function serverOf(cluster: TraceCluster, sid: number): TraceServer | undefined {
  return cluster.servers.find((server) => server.sid === sid);
}

/** Whether a server can be elected: it is a participant whose weight is not 0. */
export function canWin(server: TraceServer | undefined): boolean {
  return server?.role === "participant" && server.weight !== 0;
}

/** Returns the smallest number that is more than half of `all`. */
function moreThanHalf(all: number): number {
  let need = 0;
  while (2 * need <= all) need++;
  return need;
}

/**
 * Returns the supporters' weight in each group that has any weight. Returns undefined if the ensemble has no groups.
 */
export function groupsOf(cluster: TraceCluster, supporters: readonly number[]): GroupSupport[] | undefined {
  const voters = participants(cluster);
  if (voters.every(({ group }) => group === undefined)) return undefined;
  const weigh = (list: readonly TraceServer[]) => list.reduce((sum, { weight = 1 }) => sum + weight, 0);
  const groups = [...new Set(voters.map(({ group = 0 }) => group))].sort((a, b) => a - b);
  return groups
    .map((group) => {
      const members = voters.filter((voter) => (voter.group ?? 0) === group);
      const have = weigh(members.filter(({ sid }) => supporters.includes(sid)));
      return { group, have, need: moreThanHalf(weigh(members)), of: weigh(members) };
    })
    .filter(({ of }) => of > 0);
}

export function supportOf(cluster: TraceCluster, supporters: readonly number[]): Support {
  const groups = groupsOf(cluster, supporters);
  if (groups) {
    const won = groups.filter(({ have, of }) => 2 * have > of);
    return { unit: "groups", have: won.length, need: moreThanHalf(groups.length), of: groups.length };
  }
  const voters = participants(cluster);
  const have = voters.filter(({ sid }) => supporters.includes(sid)).length;
  return { unit: "votes", have, need: moreThanHalf(voters.length), of: voters.length };
}

export function isQuorum(cluster: TraceCluster, supporters: readonly number[]): boolean {
  const { have, of } = supportOf(cluster, supporters);
  return 2 * have > of;
}

export function sameVote(a: Vote | null | undefined, b: Vote | null | undefined): boolean {
  if (!a || !b) return a === b;
  return a.leader === b.leader && a.zxid === b.zxid && a.peerEpoch === b.peerEpoch;
}

/**
 * Compares two votes. Returns their order and the first field in which they differ; the order is 0 if they are equal.
 */
export function compare(a: Vote, b: Vote): { order: number; by: Rule } {
  if (sameVote(a, b)) return { order: 0, by: "equal" };
  // A vote without a candidate, as an observer sends it, loses to every other vote.
  if (a.leader === null || b.leader === null) return { order: a.leader === null ? -1 : 1, by: "peerEpoch" };
  if (a.peerEpoch !== b.peerEpoch) return { order: a.peerEpoch - b.peerEpoch, by: "peerEpoch" };
  if (a.zxid !== b.zxid) return { order: a.zxid > b.zxid ? 1 : -1, by: "zxid" };
  return { order: a.leader - b.leader, by: "sid" };
}

/**
 * Returns whether a received vote beats the vote that a server holds, and by which rule. It works like `compare`,
 * except that a candidate of weight 0 never wins.
 */
export function compareReceivedVote(cluster: TraceCluster, received: Vote, current: Vote): { wins: boolean; by: Rule } {
  const { order, by } = compare(received, current);
  if (order !== 0 && !canWin(serverOf(cluster, received.leader ?? -1))) return { wins: false, by: "weight" };
  return { wins: order > 0, by };
}
