import { isQuorum, supportOf } from "../trace/cluster/quorum.ts";
import type { PeerState } from "../trace/format/events.ts";
import type { Member } from "./server-config.ts";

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

export function formsQuorum(members: readonly Member[], sids: readonly number[]): boolean {
  const servers = members.map((member) => ({ zxid: 0n, epoch: 0, electionEpoch: 0, ...member }));
  return isQuorum(supportOf({ servers }, sids));
}

/**
 * Checks whether the election is over. Returns:
 *
 * - the leader's sid, if every server that can reach the leader follows it, and the rest are LOOKING;
 * - null, if all servers are LOOKING and none can reach a quorum;
 * - undefined, if the servers need more time.
 *
 * @param active the servers that are running and not paused
 */
export function findSettledLeader(
  members: readonly Member[],
  active: readonly PeerStatus[],
  partition: Partition,
): number | null | undefined {
  const reachableFrom = (from: number) => active.map(({ sid }) => sid).filter((to) => canReach(partition, from, to));
  const leader = active.find(({ state }) => state === "LEADING");
  if (!leader) {
    const isStuck = ({ sid, state }: PeerStatus) => state === "LOOKING" && !formsQuorum(members, reachableFrom(sid));
    return active.every(isStuck) ? null : undefined;
  }
  const reachable = reachableFrom(leader.sid);
  const hasExpectedState = ({ sid, state }: PeerStatus) =>
    reachable.includes(sid)
      ? (state === "FOLLOWING" || state === "OBSERVING") && leader.learners.includes(sid)
      : state === "LOOKING";
  const isSettled =
    formsQuorum(members, reachable) &&
    leader.learners.every((sid) => reachable.includes(sid)) &&
    active.every((server) => server === leader || hasExpectedState(server));
  return isSettled ? leader.sid : undefined;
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
