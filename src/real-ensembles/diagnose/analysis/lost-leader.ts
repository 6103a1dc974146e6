/**
 * When a leader and its followers lose contact, both sides may log it: the leader loses its quorum, and each follower
 * times out. Comparing the two sides tells a network partition from a leader that went silent.
 */

import { sidsOf, sortUnique } from "../../../core/lists.ts";
import { isKnownSid } from "../../logs/membership/member.ts";
import { isServingLeader } from "../../logs/server-states/server-states.ts";
import { outOfOrderMs } from "../../logs/server-states/timed-record.ts";
import { type Facts, findingFromLogs, partitionWindowMs } from "../facts/facts.ts";
import { determineLeadership } from "../facts/leadership.ts";
import type { Evidence, Finding } from "../model/finding.ts";
import { msOf, type Occurrence } from "../model/occurrence.ts";
import { parseSyncedSids } from "../parse/java-errors.ts";

/** With at most this many ticks, even healthy followers may time out. */
const shortSyncLimit = 2;

/** A leader notices within two usual ticks that a follower has stopped. */
const noticeStopMs = 4000;

/** The leader `sid` stepped down, because too few followers were in sync with it. */
interface QuorumLoss extends Occurrence {
  readonly sid: number;
  /** The servers that were still in sync, which can include the leader. Null if the log does not list them. */
  readonly synced: readonly number[] | null;
  /** The leader had just dropped a slow follower. */
  readonly late: boolean;
}

/** The follower or observer `sid` received nothing from its leader for too long. */
interface Timeout extends Occurrence {
  readonly sid: number;
  /** The leader of the last timeout. Null if unknown. */
  readonly leader: number | null;
  /** Whether an earlier timeout may have been under another leader. */
  readonly isMixed: boolean;
}

/** A leader kept some followers, while the others timed out. */
interface Partition {
  readonly loss: QuorumLoss;
  readonly leaderSide: readonly number[];
  readonly timeouts: readonly Timeout[];
}

/** The findings have the kinds `partition`, `leader-silent` and `quorum-lost`. */
export function findLeaderLosses(facts: Facts): Finding[] {
  const losses = findQuorumLosses(facts);
  const timeouts = findTimeouts(facts, losses);
  const partitions = losses.flatMap((loss) => findPartition(loss, timeouts) ?? []);
  const findings = partitions.map((partition) => toPartitionFinding(partition, facts));

  // What a partition explains gets no finding of its own.
  const otherTimeouts = timeouts.filter((timeout) => !partitions.some((one) => one.timeouts.includes(timeout)));
  const otherLosses = losses.filter((loss) => !partitions.some((one) => one.loss === loss));
  if (otherTimeouts.length > 0) findings.push(toLeaderSilentFinding(otherTimeouts, losses, facts));
  for (const loss of otherLosses) findings.push(toQuorumLostFinding(loss, facts));
  return findings;
}

function findQuorumLosses({ logs }: Facts): QuorumLoss[] {
  const losses: QuorumLoss[] = [];
  for (const { sid, roles } of logs) {
    const { quorumLost } = roles.asLeader;
    if (quorumLost) losses.push({ ...quorumLost, sid, synced: parseSyncedSids(quorumLost.reason) });
  }
  return losses;
}

function findTimeouts({ logs }: Facts, losses: readonly QuorumLoss[]): Timeout[] {
  const timeouts: Timeout[] = [];
  for (const { sid, roles } of logs) {
    if (!roles.asFollower.leaderTimeouts) continue;
    const timeout = { ...roles.asFollower.leaderTimeouts, sid };
    timeouts.push({ ...timeout, leader: timeout.leader ?? inferLeader(timeout, losses) });
  }
  return timeouts;
}

/** A follower's timeout may not name the leader. Take the only server that lost its quorum at about that time. */
function inferLeader(timeout: Timeout, losses: readonly QuorumLoss[]): number | null {
  const [candidate, ...others] = losses.filter(
    (loss) => isKnownSid(loss.sid) && loss.sid !== timeout.sid && isCloseInTime(timeout.last, loss.last),
  );
  return candidate && others.length === 0 ? candidate.sid : null;
}

function findPartition(loss: QuorumLoss, allTimeouts: readonly Timeout[]): Partition | undefined {
  const leaderSide = loss.synced;
  if (!isKnownSid(loss.sid) || leaderSide === null) return undefined;
  // If the leader lost all its followers, the cause may be a pause of its process, not the network.
  if (hasLostAllFollowers(loss)) return undefined;

  const timeouts = allTimeouts.filter(({ leader }) => leader === loss.sid);
  if (timeouts.length === 0) return undefined;
  const isCutOff = ({ sid, first }: Timeout) => !leaderSide.includes(sid) && isCloseInTime(first, loss.first);
  return timeouts.every(isCutOff) ? { loss, leaderSide, timeouts } : undefined;
}

function toPartitionFinding({ loss, leaderSide, timeouts }: Partition, facts: Facts): Finding {
  const groups = [leaderSide, sidsOf(timeouts)];
  const noSideHasQuorum = groups.every((group) => facts.members.surelyLacksQuorum(group));
  const severity = noSideHasQuorum && determineLeadership(facts).leader === null ? "error" : "warning";
  const detail = { kind: "partition", leader: loss.sid, groups, halved: noSideHasQuorum } as const;
  return findingFromLogs(severity, groups.flat(), [loss, ...timeouts], detail);
}

/** One finding covers all the timeouts. */
function toLeaderSilentFinding(timeouts: readonly Timeout[], losses: readonly QuorumLoss[], facts: Facts): Finding {
  const sids = timeouts.map(({ sid }) => sid);
  const leader = timeouts.some(({ isMixed }) => isMixed) ? null : commonLeaderOf(timeouts);
  const areAllObservers = timeouts.every(({ last }) => /^Exception when observing/.test(last.text));
  const leaderLosses = losses.filter(
    (loss) => loss.sid === leader && timeouts.some((timeout) => isCloseInTime(loss.last, timeout.last)),
  );
  const isLeaderAlone = leaderLosses.some(hasLostAllFollowers);
  const ticks = findShortSyncLimit(facts);
  const detail = {
    kind: "leader-silent",
    leader,
    ...(areAllObservers && { observed: true as const }),
    ...(isLeaderAlone && { alone: true as const }),
    ...(ticks !== undefined && { ticks }),
  } as const;
  if (!isLeaderAlone) return findingFromLogs("warning", sids, timeouts, detail);

  // Each follower logs the same outage, so take the highest count instead of the sum.
  const count = Math.max(...timeouts.map((timeout) => timeout.count));
  return { ...findingFromLogs("warning", sids, [...timeouts, ...leaderLosses], detail), count };
}

function toQuorumLostFinding(loss: QuorumLoss, facts: Facts): Finding {
  const { sid, synced, late } = loss;
  const followers = facts.states.sids.filter((other) => other !== sid);
  const stopped = findStopsBefore(listLossTimes(loss, facts), followers, facts);
  const detail = { kind: "quorum-lost", synced, need: quorumSize(facts), late } as const;
  return findingFromLogs("warning", [sid], [loss], { ...detail, ...(stopped.length > 0 && { stopped }) });
}

/** The loss keeps only its first and its last line. The leader's states show the others. */
function listLossTimes({ sid, first, last }: QuorumLoss, { states }: Facts): number[] {
  const between = states.changesWithin(sid, { from: msOf(first), to: msOf(last) });
  const stepDowns = between.filter((change) => {
    const before = states.changeBefore(change);
    return change.state === "looking" && before !== undefined && isServingLeader(before);
  });
  return [msOf(first), ...stepDowns.map(({ ms }) => ms), msOf(last)];
}

/** The voters among `sids` that stopped just before these times. Empty unless each time has such a stop. */
export function findStopsBefore(times: readonly number[], sids: readonly number[], facts: Facts): number[] {
  const stops = times.map((ms) => {
    const voters = sids.filter((sid) => facts.membersAt(ms).participants.includes(sid));
    const span = { from: ms - noticeStopMs, to: ms + outOfOrderMs };
    return voters.filter((sid) => facts.states.changesWithin(sid, span).some(({ state }) => state === "down"));
  });
  return stops.every(({ length }) => length > 0) ? sortUnique(stops.flat()) : [];
}

/** Looks only at the first configuration that sets syncLimit. */
function findShortSyncLimit({ configs }: Facts): number | undefined {
  const [setting] = configs.flatMap(({ settings }) => settings.get("syncLimit") ?? []);
  if (!setting) return undefined;
  const ticks = Number(setting.value);
  return ticks > 0 && ticks <= shortSyncLimit ? ticks : undefined;
}

function hasLostAllFollowers({ sid: leader, synced }: QuorumLoss): boolean {
  return synced?.every((sid) => sid === leader) ?? false;
}

function isCloseInTime(a: Evidence, b: Evidence): boolean {
  return Math.abs((a.ms ?? 0) - (b.ms ?? 0)) < partitionWindowMs;
}

/** In servers. Returns 0 with groups or weights, where no single number says it. */
export function quorumSize({ members }: Facts): number {
  const { need, unit, guessed } = members.supportOf([]);
  return unit === "groups" || guessed === "weights" ? 0 : need;
}

/** Returns null unless exactly one leader is named. */
export function commonLeaderOf(all: readonly { readonly leader: number | null }[]): number | null {
  const leaders = new Set(all.flatMap(({ leader }) => leader ?? []));
  const [leader = null] = leaders;
  return leaders.size === 1 ? leader : null;
}
