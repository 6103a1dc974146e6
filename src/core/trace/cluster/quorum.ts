import { groupBy, sidsOf } from "../../lists.ts";
import type { TraceCluster, TraceServer } from "../format/events.ts";

/** The number of votes in favour of a server, compared with the number that a quorum needs. */
export interface Support {
  /** Whether the quorum is counted in individual votes or, for a hierarchical quorum, in groups of servers. */
  readonly unit: "votes" | "groups";
  /** The number of votes (or groups) in favour. `need` is the number required for a quorum, and `of` is the total. */
  readonly have: number;
  readonly need: number;
  readonly of: number;
  /**
   * Set if the voting servers were guessed from logs, so the quorum size (`need`) may be wrong. The value says what is
   * uncertain:
   * - `members`: there may be more or fewer voters
   * - `weights`: the voters' groups and weights are unknown
   */
  readonly guessed?: "members" | "weights";
}

/**
 * In a hierarchical quorum, a candidate needs more than half of the weight in more than half of the server groups. This
 * is the candidate's vote count in one group.
 */
export interface GroupSupport {
  readonly group: number;
  /** The total weight of the servers in this group that vote for the candidate. */
  readonly have: number;
  /**
   * The smallest vote weight that is a majority in this group of servers: more than half of the sum of their weights.
   */
  readonly need: number;
  /** The total weight of all servers in the group. */
  readonly of: number;
}

interface MajorityVoters {
  readonly voters: readonly number[];
  readonly guessed: Support["guessed"];
}

/** Null for a cluster with a hierarchical quorum. */
const majorityVotersCache = new WeakMap<TraceCluster, MajorityVoters | null>();

function findMajorityVoters({ servers }: TraceCluster): MajorityVoters | null {
  const participants = servers.filter(({ role }) => role === "participant");
  const voters = participants.filter(({ group, weight }) => group !== undefined || weight !== 0);
  if (voters.some(({ group }) => group !== undefined)) return null;
  const isGuessed = (field: string) => participants.some(({ inferred }) => inferred?.includes(field));
  const sids = voters.map(({ sid }) => sid);
  if (isGuessed("role")) return { voters: sids, guessed: "members" };
  return { voters: sids, guessed: isGuessed("weight") ? "weights" : undefined };
}

export function majorityOf(total: number): number {
  return Math.floor(total / 2) + 1;
}

export function isQuorum({ have, need }: Pick<Support, "have" | "need">): boolean {
  return have >= need;
}

/** Non-voters are ignored. */
export function supportOf(cluster: TraceCluster, supporters: Iterable<number>): Support {
  const supporting = new Set(supporters);
  if (!majorityVotersCache.has(cluster)) majorityVotersCache.set(cluster, findMajorityVoters(cluster));
  const majority = majorityVotersCache.get(cluster);
  if (majority) {
    const { voters, guessed } = majority;
    let have = 0;
    for (const sid of voters) if (supporting.has(sid)) have++;
    const need = majorityOf(voters.length);
    const of = voters.length;
    return guessed ? { unit: "votes", have, need, of, guessed } : { unit: "votes", have, need, of };
  }
  const groups = groupSupportOf(cluster, supporting) ?? [];
  const have = groups.filter((group) => isQuorum(group)).length;
  return { unit: "groups", have, need: majorityOf(groups.length), of: groups.length };
}

/** A `Support` for people to read. JSON has no unit "weight". */
export interface ShownSupport extends Omit<Support, "unit"> {
  readonly unit: Support["unit"] | "weight";
}

/** With only one group, "0 of 1 groups" says nothing, so this counts the weight within the group. */
export function shownSupportOf(cluster: TraceCluster, supporters: readonly number[]): ShownSupport {
  const support = supportOf(cluster, supporters);
  const [only] = support.unit === "groups" && support.of === 1 ? (groupSupportOf(cluster, supporters) ?? []) : [];
  if (!only) return support;
  const unit = listHeavyVoters(cluster.servers).length > 0 ? "weight" : "votes";
  return { unit, have: only.have, need: only.need, of: only.of };
}

/** Returns undefined if there are no groups. The result is sorted by group, and omits groups of weight 0. */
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

/** The voters with a weight above 1, by weight. Weights count only in a hierarchical quorum. */
export function listHeavyVoters(servers: TraceCluster["servers"]): { sids: number[]; weight: number }[] {
  const heavy = servers.filter(
    ({ role, group, weight = 1 }) => role === "participant" && group !== undefined && weight > 1,
  );
  return groupBy(heavy, ({ weight }) => String(weight)).map((same) => ({
    sids: sidsOf(same),
    weight: same[0].weight ?? 1,
  }));
}

type Voter = Pick<TraceServer, "sid" | "group" | "weight">;

/** The fewest failures that break a quorum with groups and weights (QuorumHierarchical.containsQuorum). */
export function countFailuresToLoseQuorum(voters: readonly Voter[], isUp: (sid: number) => boolean): number {
  const sum = (numbers: readonly number[]) => numbers.reduce((total, number) => total + number, 0);
  const weightsOf = (members: readonly Voter[]) => members.map(({ weight = 1 }) => weight);
  const failuresByGroup = [...new Set(voters.map(({ group }) => group))].flatMap((id) => {
    const group = voters.filter((voter) => voter.group === id);
    const total = sum(weightsOf(group));
    const up = weightsOf(group.filter(({ sid }) => isUp(sid))).sort((a, b) => b - a);
    return total > 0 ? up.filter((_, failed) => sum(up.slice(failed)) >= majorityOf(total)).length : [];
  });
  const groupsToLose = failuresByGroup.length - majorityOf(failuresByGroup.length) + 1;
  return sum(failuresByGroup.sort((a, b) => a - b).slice(0, groupsToLose));
}
