import type { TraceCluster } from "../format/events.ts";

/** How near a set of supporters comes to deciding. */
export interface Support {
  /** Whether votes are counted one by one, or by groups of a hierarchical quorum. */
  readonly unit: "votes" | "groups";
  /** What the supporters amount to, what a quorum needs, and how many there are to have. */
  readonly have: number;
  readonly need: number;
  readonly of: number;
  /**
   * What nobody knows of a quorum, where logs name the voters and no configuration does: whether there are more `members`,
   * or which groups and `weights` they have.
   */
  readonly guessed?: "members" | "weights";
}

/** How far one group of a hierarchical quorum supports something. */
export interface GroupSupport {
  readonly group: number;
  /** Weight of the supporters, what the group needs, and the weight it has. */
  readonly have: number;
  readonly need: number;
  readonly of: number;
}

/** An ensemble whose votes are counted one by one: who has one, and what is not known of that. */
interface SingleVotes {
  readonly voters: readonly number[];
  readonly guessed: Support["guessed"];
}

/** Null where there are groups. */
const singleVotes = new WeakMap<TraceCluster, SingleVotes | null>();

function singleVotesOf({ servers }: TraceCluster): SingleVotes | null {
  const participants = servers.filter(({ role }) => role === "participant");
  const voters = participants.filter(({ group, weight }) => group !== undefined || weight !== 0);
  if (voters.some(({ group }) => group !== undefined)) return null;
  const isGuessed = (field: string) => participants.some(({ inferred }) => inferred?.includes(field));
  const guessed = isGuessed("role") ? "members" : isGuessed("weight") ? "weights" : undefined;
  return { voters: voters.map(({ sid }) => sid), guessed };
}

/** Returns the smallest number that is more than half of `total`. */
export function majorityOf(total: number): number {
  return Math.floor(total / 2) + 1;
}

/** Whether that is enough, as far as it is known what is. */
export function isQuorum({ have, need }: Support): boolean {
  return have >= need;
}

/** What these supporters amount to in this ensemble; servers that may not vote count for nothing. */
export function supportOf(cluster: TraceCluster, supporters: Iterable<number>): Support {
  const supporting = new Set(supporters);
  const known = singleVotes.get(cluster);
  const single = known === undefined ? singleVotesOf(cluster) : known;
  if (known === undefined) singleVotes.set(cluster, single);
  if (single) {
    const { voters, guessed } = single;
    let have = 0;
    for (const sid of voters) if (supporting.has(sid)) have++;
    const [need, of] = [majorityOf(voters.length), voters.length];
    return guessed ? { unit: "votes", have, need, of, guessed } : { unit: "votes", have, need, of };
  }
  const groups = groupSupportOf(cluster, supporting) ?? [];
  const have = groups.filter((group) => group.have >= group.need).length;
  return { unit: "groups", have, need: majorityOf(groups.length), of: groups.length };
}

/** What they amount to in each group that has any weight, in group order; undefined where votes are counted one by one. */
export function groupSupportOf(cluster: TraceCluster, supporters: Iterable<number>): GroupSupport[] | undefined {
  const voters = cluster.servers.filter((server) => server.role === "participant");
  if (voters.every((voter) => voter.group === undefined)) return undefined;
  const supporting = new Set(supporters);
  const groups = new Map<number, { of: number; have: number }>();
  for (const { sid, group = 0, weight = 1 } of voters) {
    const sum = groups.get(group) ?? { of: 0, have: 0 };
    groups.set(group, { of: sum.of + weight, have: sum.have + (supporting.has(sid) ? weight : 0) });
  }
  return [...groups]
    .map(([group, { of, have }]) => ({ group, have, need: majorityOf(of), of }))
    .filter(({ of }) => of > 0)
    .sort((a, b) => a.group - b.group);
}
