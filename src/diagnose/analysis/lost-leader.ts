import type { Support } from "../../trace/cluster/quorum.ts";
import { sidsOf } from "../../trace/lists.ts";
import { type Facts, findingFromLogs, partitionWindowMs } from "../facts/facts.ts";
import { determineLeadership } from "../facts/leadership.ts";
import type { Finding } from "../model/finding.ts";
import { isKnownSid } from "../model/member.ts";
import type { Occurrence } from "../model/occurrence.ts";
import { parseSyncedSids } from "../parse/java-errors.ts";

/** Counts groups if there are `group.N` lines. Returns 0 if there are weights that the input does not show. */
export function quorumSize({ members }: Facts): number {
  const { need, guessed } = members.supportOf([]);
  return guessed === "weights" ? 0 : need;
}

/** The findings have the kinds `partition`, `leader-silent` and `quorum-lost`. */
export function findLeaderLosses(facts: Facts): Finding[] {
  const need = quorumSize(facts);
  const { logs } = facts;
  const lost = logs.flatMap(({ sid, roles }) => (roles.quorumLost ? [{ sid, ...roles.quorumLost }] : []));
  const silent = logs.flatMap(({ sid, roles }): SilentLeader[] =>
    roles.leaderTimeouts ? [inferLeader({ sid, ...roles.leaderTimeouts }, lost)] : [],
  );
  const partitions = lost.flatMap((leader) => findPartition(leader, silent) ?? []);
  const inPartitions = new Set<unknown>(partitions.flatMap(({ leader, left }) => [leader, ...left]));
  const otherTimeouts = silent.filter((one) => !inPartitions.has(one));
  const otherLosses = lost.filter((one) => !inPartitions.has(one));
  return [
    ...partitions.map((partition) => toPartitionFinding(partition, facts)),
    ...toLeaderSilentFinding(otherTimeouts, lost, facts),
    ...otherLosses.map((one) => {
      const detail = { kind: "quorum-lost", synced: parseSyncedSids(one.reason), need, late: one.late } as const;
      return findingFromLogs("warning", [one.sid], [one], detail);
    }),
  ];
}

interface Partition {
  readonly leader: LostQuorum;
  readonly kept: readonly number[];
  readonly left: readonly SilentLeader[];
}

function findPartition(leader: LostQuorum, silent: readonly SilentLeader[]): Partition | undefined {
  const kept = parseSyncedSids(leader.reason) ?? [];
  // If the leader lost all its followers, the cause may be a pause of its process, not the network.
  if (!isKnownSid(leader.sid) || kept.every((sid) => sid === leader.sid)) return undefined;
  const left = silent.filter((one) => one.leader === leader.sid);
  const isCutOff = ({ sid, first }: SilentLeader) =>
    !kept.includes(sid) && Math.abs((first.ms ?? 0) - (leader.first.ms ?? 0)) < partitionWindowMs;
  return left.length > 0 && left.every(isCutOff) ? { leader, kept, left } : undefined;
}

function toPartitionFinding({ leader, kept, left }: Partition, facts: Facts): Finding {
  const groups = [kept, sidsOf(left)];
  const halved = groups.every((group) => lacksQuorum(facts.members.supportOf(group)));
  const severity = halved && determineLeadership(facts).leader === null ? "error" : "warning";
  const detail = { kind: "partition", leader: leader.sid, groups, halved } as const;
  return findingFromLogs(severity, groups.flat(), [leader, ...left], detail);
}

function lacksQuorum({ have, need, guessed }: Support): boolean {
  return have < need && !guessed;
}

interface LostQuorum extends Occurrence {
  readonly sid: number;
  readonly reason: string;
}

interface SilentLeader extends Occurrence {
  readonly sid: number;
  readonly leader: number | null;
}

function isNear({ last }: Occurrence, other: Occurrence): boolean {
  return Math.abs((last.ms ?? 0) - (other.last.ms ?? 0)) < partitionWindowMs;
}

/** A follower's timeout may not name the leader. Take the only server that lost its quorum at about that time. */
function inferLeader(one: SilentLeader, lost: readonly LostQuorum[]): SilentLeader {
  const [only, ...others] = lost.filter(
    (other) => isKnownSid(other.sid) && other.sid !== one.sid && isNear(one, other),
  );
  return one.leader === null && only && others.length === 0 ? { ...one, leader: only.sid } : one;
}

/** With at most this many ticks, even healthy followers may time out. */
const shortSyncLimit = 2;

function toLeaderSilentFinding(
  silent: readonly SilentLeader[],
  lost: readonly LostQuorum[],
  { configs }: Facts,
): Finding[] {
  if (silent.length === 0) return [];
  const sids = silent.map(({ sid }) => sid);
  const leader = commonLeaderOf(silent);
  const isObserved = silent.every(({ last }) => /^Exception when observing/.test(last.text));
  const own = lost.filter((one) => one.sid === leader && silent.some((other) => isNear(one, other)));
  const lostAllFollowers = own.some(({ reason }) => parseSyncedSids(reason)?.every((sid) => sid === leader));
  const ticks = configs.flatMap(({ settings }) => settings.get("syncLimit") ?? []).map(({ value }) => Number(value))[0];
  const finding = findingFromLogs("warning", sids, [...silent, ...(lostAllFollowers ? own : [])], {
    kind: "leader-silent",
    leader,
    ...(isObserved && { observed: true as const }),
    ...(lostAllFollowers && { alone: true as const }),
    ...(ticks !== undefined && ticks > 0 && ticks <= shortSyncLimit && { ticks }),
  });
  // Each follower logs the same outage, so take the highest count instead of the sum.
  return [lostAllFollowers ? { ...finding, count: Math.max(...silent.map(({ count }) => count)) } : finding];
}

export function commonLeaderOf(all: readonly { readonly leader: number | null }[]): number | null {
  const leaders = new Set(all.flatMap(({ leader }) => leader ?? []));
  const [leader = null] = leaders;
  return leaders.size === 1 ? leader : null;
}
