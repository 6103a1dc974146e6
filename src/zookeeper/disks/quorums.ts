/** When an ensemble is down, the first quorum that starts decides who leads, and so which writes survive. */

import { lacksLogs } from "../../formats/data-files/startup.ts";
import type { DiskSet } from "../../scenario/disks/disk.ts";
import { resolveHistories } from "../../scenario/disks/histories.ts";
import type { Cluster, Server } from "../../scenario/model/cluster.ts";
import { traceHeader } from "../../simulation/trace-header.ts";
import { isBetterVote } from "../../trace/cluster/compare-votes.ts";
import { isQuorum, supportOf } from "../../trace/cluster/quorum.ts";
import type { TraceCluster, ZxidRange } from "../../trace/format/events.ts";
import { sidsOf, sortUnique } from "../../trace/lists.ts";
import { compareZxids, counterOf, epochOf } from "../../zxid.ts";
import { findPossibleConfirmation } from "../rounds/initial-zxids.ts";
import {
  containsZxid,
  emptyLog,
  lastZxidOf,
  logAfter,
  mergeLogs,
  subtractLog,
  type TransactionLog,
  transactionCountOf,
} from "../zab/transaction-log.ts";

/** What happens if these servers are the first to start. */
export interface FirstQuorum {
  /**
   * A smallest quorum. With more than five voters, these are instead all servers that would vote for `leader`, and any
   * quorum of them that includes `leader` has this result.
   */
  readonly servers: readonly number[];
  readonly leader: number;
  /** The writes that another disk has and the leader lacks, as ranges `[first, last]`. */
  readonly lacks: readonly ZxidRange[];
  /** True if the leader may lack more, because a disk or its logs were not read, or no disk lists the writes in a snapshot. */
  readonly mayLackMore: boolean;
  /** True if the leader's own data has a hole. It then serves without those writes, and its followers do not notice. */
  readonly hasHole: boolean;
  /** False only if the disks show that no quorum had any of the writes that the leader lacks. */
  readonly mayBeAcknowledged: boolean;
  /** The servers that delete writes when they join this leader. */
  readonly deletedBy: readonly number[];
  /** The servers that have such writes, but reject the leader's lower epoch and do not join. */
  readonly cannotJoin: readonly number[];
}

export interface QuorumAdvice {
  readonly quorums: readonly FirstQuorum[];
  /** The quorum whose leader has the newest data. Undefined if there is none, or if every leader has a hole. */
  readonly best: FirstQuorum | undefined;
  /** The quorums whose leader lacks more than that of `best`. */
  readonly worse: readonly FirstQuorum[];
  /** One of these servers must be in the first quorum. Empty if that makes no difference. */
  readonly include: readonly number[];
  /** The writes that, of the servers that can start, only those in `include` have. */
  readonly onlyIncluded: TransactionLog;
  /** These servers would beat those with better data, so they must start later. */
  readonly exclude: readonly number[];
  /** The servers whose last writes may or may not be in the snapshot of `best.leader`. */
  readonly unverified: readonly number[];
  /** The servers whose disks cannot show that a write had no quorum: they are empty, damaged or missing. */
  readonly unreliable: readonly number[];
  /** The servers whose directory is missing, or does not load. */
  readonly unread: readonly number[];
  /** The servers whose dataLogDir, if it was left out, could change the advice. */
  readonly withoutLogs: readonly number[];
  /** The voters that are declared down, and have writes that `best.leader` lacks. */
  readonly downWithMore: readonly number[];
}

interface DiskServer extends Server {
  readonly writes: TransactionLog;
  readonly unknownBefore: number | undefined;
  readonly hasHole: boolean;
  readonly lacksLogs: boolean;
}

/** Five voters have ten smallest quorums, and seven have 35. */
export const maxListedVoters = 5;

export function adviseFirstQuorum(cluster: Cluster, { disks }: DiskSet): QuorumAdvice {
  const histories = resolveHistories(disks);
  const servers = cluster.servers.flatMap((server): DiskServer[] => {
    const { startup } = disks.find(({ sid }) => sid === server.sid) ?? {};
    const history = histories.get(server.sid);
    if (!history || startup?.kind !== "votes") return [];
    const { writes, unknownBefore } = history;
    return [{ ...server, writes, unknownBefore, hasHole: startup.holes.length > 0, lacksLogs: lacksLogs(startup) }];
  });
  const started = cluster.steps.flatMap(({ action }) => (action.kind === "start" ? action.sids : []));
  const ranked = servers
    .filter(({ sid, role, weight }) => started.includes(sid) && role === "participant" && weight !== 0)
    .sort((a, b) => (isBetterVote(voteOf(a), voteOf(b)) ? -1 : 1));
  const ensemble = traceHeader(cluster).cluster;
  const isRead = (sid: number) => disks.some((disk) => disk.sid === sid && disk.startup.kind !== "refuses");
  const unread = sidsOf(cluster.servers.filter(({ sid, role }) => role === "participant" && !isRead(sid)));
  const quorums = listQuorums(ensemble, ranked).map((members) =>
    describeQuorum(ensemble, members, servers, unread.length > 0),
  );
  const unreliable = sidsOf(
    cluster.servers.filter(({ role, zxid, damaged }) => role === "participant" && (zxid === 0n || damaged)),
  );
  const choice = chooseServers(quorums, ranked, servers);
  // More writes on the one server that must start first would only confirm that advice.
  const isOnlyChoice = (sid: number) => choice.include.length === 1 && choice.include.includes(sid);
  const withoutLogs = sidsOf(servers.filter((server) => server.lacksLogs && !isOnlyChoice(server.sid)));
  const ahead = [...(choice.best?.deletedBy ?? []), ...(choice.best?.cannotJoin ?? [])];
  const down = servers.filter(({ sid, role }) => role === "participant" && !started.includes(sid));
  const downWithMore = sidsOf(down).filter((sid) => ahead.includes(sid));
  return { quorums, unreliable, unread, withoutLogs, downWithMore, ...choice };
}

function voteOf({ sid, zxid, epoch }: Server) {
  return { leader: sid, zxid, peerEpoch: epoch };
}

/** A quorum's servers, with its leader first. */
type Members = readonly [DiskServer, ...DiskServer[]];

/** @param ranked the voters that can start, with the best vote first */
function listQuorums(cluster: TraceCluster, ranked: readonly DiskServer[]): Members[] {
  const formsQuorum = (members: readonly Server[]) => isQuorum(supportOf(cluster, sidsOf(members)));
  const pools = ranked.map((leader, at): Members => [leader, ...ranked.slice(at + 1)]).filter(formsQuorum);
  if (countVoters(cluster) > maxListedVoters) return pools;
  return pools.flatMap(([leader, ...others]) =>
    listSubsets(others.sort((a, b) => a.sid - b.sid))
      .map((followers): Members => [leader, ...followers])
      .filter((members) => formsQuorum(members))
      .filter((members) => members.slice(1).every((left) => !formsQuorum(members.filter((one) => one !== left)))),
  );
}

export function countVoters({ servers }: Pick<TraceCluster, "servers">): number {
  return servers.filter(({ role }) => role === "participant").length;
}

function listSubsets<T>([first, ...others]: readonly T[]): T[][] {
  if (first === undefined) return [[]];
  const without = listSubsets(others);
  return [...without.map((subset) => [first, ...subset]), ...without];
}

function describeQuorum(
  cluster: TraceCluster,
  members: Members,
  servers: readonly DiskServer[],
  hasUnread: boolean,
): FirstQuorum {
  const [leader] = members;
  const lacks = subtractLog(uniteWrites(servers), leader.writes);
  // A server that has completed an epoch has everything from before it.
  const hasUnlisted = ({ unknownBefore = 0 }: DiskServer) => unknownBefore > leader.epoch;
  const ahead = servers.filter((server) => hasUnlisted(server) || hasDiverged(server, leader));
  // Leader.getEpochToPropose, and Learner.registerWithLeader.
  const newEpoch = Math.max(...members.map(({ acceptedEpoch }) => acceptedEpoch)) + 1;
  const mayLackMore =
    hasUnread || servers.some((server) => hasUnlisted(server) || (server !== leader && server.lacksLogs));
  const hasHole = leader.hasHole || lacks.some(({ first }) => servers.some((one) => isSkipped(first, one, leader)));
  return {
    servers: sortUnique(sidsOf(members)),
    leader: leader.sid,
    lacks: lacks.map(({ first, last }) => [first, last]),
    mayLackMore,
    hasHole,
    mayBeAcknowledged: hasHole || mayLackMore || mayBeAcknowledged(cluster, leader, servers),
    deletedBy: sidsOf(ahead.filter(({ acceptedEpoch }) => acceptedEpoch <= newEpoch)),
    cannotJoin: sidsOf(ahead.filter(({ acceptedEpoch }) => acceptedEpoch > newEpoch)),
  };
}

function uniteWrites(servers: readonly DiskServer[]): TransactionLog {
  return servers.reduce((all, { writes }) => mergeLogs(all, writes), emptyLog);
}

/** A leader looks only at a follower's last zxid (LearnerHandler.syncFollower). */
function hasDiverged({ writes }: DiskServer, leader: DiskServer): boolean {
  const last = lastZxidOf(writes);
  return last > 0n && !containsZxid(leader.writes, last) && !(leader.hasHole && last < leader.zxid);
}

/** Two servers that share a write should share all earlier ones. So the end of an epoch is missing on the leader's disk. */
function isSkipped(zxid: bigint, { writes }: DiskServer, leader: DiskServer): boolean {
  const later = logAfter(writes, zxid);
  return (
    containsZxid(writes, zxid) && transactionCountOf(subtractLog(later, leader.writes)) < transactionCountOf(later)
  );
}

/** Of each range that the leader lacks, the first write is on the most disks. */
function mayBeAcknowledged(cluster: TraceCluster, leader: DiskServer, servers: readonly DiskServer[]): boolean {
  const firstWrites = servers.flatMap(({ writes }) => subtractLog(writes, leader.writes).map(({ first }) => first));
  return firstWrites.some((zxid) => {
    const holders = sidsOf(servers.filter(({ writes }) => containsZxid(writes, zxid)));
    return findPossibleConfirmation(cluster, holders, false) !== undefined;
  });
}

function chooseServers(
  quorums: readonly FirstQuorum[],
  ranked: readonly DiskServer[],
  servers: readonly DiskServer[],
): Omit<QuorumAdvice, "quorums" | "unreliable" | "unread" | "withoutLogs" | "downWithMore"> {
  const quorumOf = ({ sid }: Server) => quorums.find(({ leader }) => leader === sid);
  const [newest] = ranked
    .filter((server) => quorumOf(server)?.hasHole === false)
    .sort((a, b) => compareZxids(b.zxid, a.zxid));
  const best = newest && quorumOf(newest);
  if (!best) return { best, worse: [], include: [], onlyIncluded: emptyLog, exclude: [], unverified: [] };
  const isAsGood = (server: DiskServer) => {
    const quorum = quorumOf(server);
    if (server.hasHole || quorum?.hasHole || subtractLog(newest.writes, server.writes).length > 0) return false;
    return (newest.unknownBefore ?? 0) <= server.epoch;
  };
  const exclude = ranked.slice(0, ranked.findIndex(isAsGood));
  const rest = ranked.slice(exclude.length);
  const firstWorse = rest.find((server) => !isAsGood(server) && quorumOf(server));
  const include = firstWorse ? rest.slice(0, rest.indexOf(firstWorse)) : [];
  const endsBeforeSnapshot = ({ zxid, epoch }: DiskServer) =>
    counterOf(zxid) > 0 && Math.max(epochOf(zxid), epoch) < (newest.unknownBefore ?? 0);
  return {
    best,
    worse: quorums.filter(({ leader }) => ranked.some((server) => server.sid === leader && !isAsGood(server))),
    include: sortUnique(sidsOf(include)),
    onlyIncluded: subtractLog(newest.writes, uniteWrites(servers.filter((server) => !include.includes(server)))),
    exclude: sortUnique(sidsOf(exclude)),
    unverified: sidsOf(servers.filter(endsBeforeSnapshot)),
  };
}
