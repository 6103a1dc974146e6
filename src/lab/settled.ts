import { isQuorum, supportOf } from "../trace/cluster/quorum.ts";
import type { PeerState } from "../trace/format/events.ts";
import { sidsOf } from "../trace/lists.ts";
import { listedBy, type Member } from "./server-config.ts";

export interface PeerStatus {
  readonly sid: number;
  /** Undefined until the server has started its first election. */
  readonly state: PeerState | undefined;
  /** For a leader, the followers and observers that are connected to it. */
  readonly learners: readonly number[];
}

/** The groups of sids into which the network is split, or undefined if it is not split. */
export type Partition = readonly (readonly number[])[] | undefined;

export function canReach(partition: Partition, from: number, to: number): boolean {
  return partition?.some((group) => group.includes(from) && group.includes(to)) ?? true;
}

/** Whether `sids` are a quorum by the member list of server `ownerSid`. */
export function formsQuorum(members: readonly Member[], ownerSid: number, sids: readonly number[]): boolean {
  const servers = listedBy(members, ownerSid).map(({ members: _, ...member }) => ({
    zxid: 0n,
    epoch: 0,
    electionEpoch: 0,
    ...member,
  }));
  return isQuorum(supportOf({ servers }, sids));
}

/**
 * Returns the leaders if the election is over, or undefined if the servers need more time. It is over if each leader has
 * a quorum of followers, and no LOOKING server can join a leader or elect one. Only differing lists allow two leaders.
 *
 * @param active the servers that are running and not paused
 */
export function findSettledLeaders(
  members: readonly Member[],
  active: readonly PeerStatus[],
  partition: Partition,
): number[] | undefined {
  const leaders = active.filter(({ state }) => state === "LEADING");
  const learners = active.filter(({ state }) => state === "FOLLOWING" || state === "OBSERVING");
  const looking = sidsOf(active.filter(({ state }) => state === "LOOKING"));
  const hasQuorum = (sid: number, supporters: readonly number[]) =>
    formsQuorum(
      members,
      sid,
      supporters.filter((other) => canReach(partition, sid, other)),
    );
  const isEstablished = (leader: PeerStatus) =>
    leader.learners.every((sid) => sidsOf(learners).includes(sid) && canReach(partition, sid, leader.sid)) &&
    hasQuorum(leader.sid, [leader.sid, ...leader.learners]);
  const hasOneLeader = ({ sid }: PeerStatus) => leaders.filter((leader) => leader.learners.includes(sid)).length === 1;
  const canJoin = (sid: number, leader: PeerStatus) =>
    canReach(partition, sid, leader.sid) &&
    sidsOf(listedBy(members, sid)).includes(leader.sid) &&
    hasQuorum(sid, [leader.sid, ...leader.learners]);
  const isStuck = (sid: number) => !hasQuorum(sid, looking) && !leaders.some((leader) => canJoin(sid, leader));
  const isSettled =
    active.every(({ state }) => state !== undefined) &&
    leaders.every(isEstablished) &&
    learners.every(hasOneLeader) &&
    looking.every(isStuck);
  return isSettled ? sidsOf(leaders) : undefined;
}

/**
 * Matches two kinds of log line: a server changes state (QuorumPeer.run), or a follower or observer joins or leaves the
 * leader (LearnerHandler).
 */
const statusLines =
  / - (?<state>LOOKING|FOLLOWING|LEADING|OBSERVING)$|\[LearnerHandler-(?<socket>[\w./]+:\d+):.*? - (?:Synchronizing with \w+ sid: (?<sid>\d+)|\*+ GOODBYE)/gm;

/** `log` is what the server has logged since its last start. */
export function parsePeerStatus(sid: number, log: string): PeerStatus {
  let state: PeerState | undefined;
  const learners = new Map<string | undefined, number>();
  for (const { groups = {} } of log.matchAll(statusLines)) {
    if (groups["state"]) {
      state = groups["state"] as PeerState;
      learners.clear();
    } else if (groups["sid"]) learners.set(groups["socket"], Number(groups["sid"]));
    else learners.delete(groups["socket"]);
  }
  return { sid, state, learners: [...learners.values()] };
}

/** Whether the last logged Zab phase is not "broadcast". Always false before 3.6, which logs no phases. */
export function isBeforeBroadcast(log: string): boolean {
  const last = log.match(/ - Peer state changed: .*/g)?.at(-1);
  return last !== undefined && !last.endsWith(" - broadcast");
}
