import { compareVotes, type Vote } from "../../core/election/vote.ts";
import { sidsOf } from "../../core/lists.ts";
import { hasOwnLists } from "../../core/trace/cluster/member-lists.ts";
import { isQuorum, supportOf } from "../../core/trace/cluster/quorum.ts";
import type { PeerState } from "../../core/trace/format/events.ts";
import { listedBy, type Member } from "./server-config.ts";

export interface PeerStatus {
  readonly sid: number;
  /** Undefined until the server has started its first election. */
  readonly state: PeerState | undefined;
  /** For a leader, the followers and observers that are connected to it. */
  readonly learners: readonly number[];
  /** For a LOOKING server, its latest vote, if that is known. */
  readonly vote?: Vote | undefined;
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

function reachesQuorum(
  members: readonly Member[],
  partition: Partition,
  sid: number,
  supporters: readonly number[],
): boolean {
  return formsQuorum(
    members,
    sid,
    supporters.filter((other) => canReach(partition, sid, other)),
  );
}

function lists(members: readonly Member[], ownerSid: number, sid: number): boolean {
  return sidsOf(listedBy(members, ownerSid)).includes(sid);
}

/**
 * Returns the LOOKING servers that may still elect a leader. With differing lists, a quorum of LOOKING servers is not
 * enough: a server ignores a vote for a candidate that it does not list, so the votes can stay split.
 */
function findElecting(members: readonly Member[], looking: readonly PeerStatus[], partition: Partition): number[] {
  const hasQuorum = (sid: number, supporters: readonly number[]) => reachesQuorum(members, partition, sid, supporters);
  const sids = sidsOf(looking);
  if (!hasOwnLists({ servers: members })) return sids.filter((sid) => hasQuorum(sid, sids));
  return sids.flatMap((candidate) => {
    const willing = sidsOf(looking.filter((server) => mayVoteFor(candidate, server)));
    const deciding = willing.filter((sid) => hasQuorum(sid, willing));
    return deciding.includes(candidate) && hasQuorum(candidate, deciding) ? deciding : [];
  });

  /** A server never returns to a worse vote than the one that it has cast. */
  function mayVoteFor(candidate: number, { sid, vote }: PeerStatus): boolean {
    if (!lists(members, sid, candidate)) return false;
    const theirs = looking.find((server) => server.sid === candidate)?.vote;
    if (theirs && theirs.leader !== candidate) return false;
    return !vote || !theirs || !compareVotes(vote, theirs, 1).wins;
  }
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
  const hasQuorum = (sid: number, supporters: readonly number[]) => reachesQuorum(members, partition, sid, supporters);
  const isEstablished = (leader: PeerStatus) =>
    leader.learners.every((sid) => sidsOf(learners).includes(sid) && canReach(partition, sid, leader.sid)) &&
    hasQuorum(leader.sid, [leader.sid, ...leader.learners]);
  const hasOneLeader = ({ sid }: PeerStatus) => leaders.filter((leader) => leader.learners.includes(sid)).length === 1;
  const canJoin = (sid: number, leader: PeerStatus) =>
    canReach(partition, sid, leader.sid) &&
    lists(members, sid, leader.sid) &&
    hasQuorum(sid, [leader.sid, ...leader.learners]);
  const electing = findElecting(
    members,
    active.filter(({ state }) => state === "LOOKING"),
    partition,
  );
  const isStuck = (sid: number) => !electing.includes(sid) && !leaders.some((leader) => canJoin(sid, leader));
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
  const vote = state === "LOOKING" ? parseOwnVote(sid, log.slice(log.lastIndexOf(" - LOOKING"))) : undefined;
  return { sid, state, learners: [...learners.values()], vote };
}

/** A server also sends each vote to itself, and logs it. Releases before 3.6 use another format. */
function parseOwnVote(sid: number, log: string): Vote | undefined {
  const pattern = `n.sid:${sid}, n.state:LOOKING, n.leader:(\\d+), n.round:\\w+, n.peerEpoch:(\\w+), n.zxid:(0x\\w+),`;
  const [, leader, peerEpoch, zxid] = [...log.matchAll(new RegExp(pattern, "g"))].at(-1) ?? [];
  return zxid === undefined ? undefined : { leader: Number(leader), peerEpoch: Number(peerEpoch), zxid: BigInt(zxid) };
}

/** Whether the last logged Zab phase is not "broadcast". Always false before 3.6, which logs no phases. */
export function isBeforeBroadcast(log: string): boolean {
  const last = log.match(/ - Peer state changed: .*/g)?.at(-1);
  return last !== undefined && !last.endsWith(" - broadcast");
}
