/** When an ensemble is down, the first quorum that starts decides who leads, and so which writes survive. */

import type { Assumption, FirstQuorum } from "../../core/down-ensemble.ts";
import { sidsOf, sortUnique } from "../../core/lists.ts";
import { isBetterVote } from "../../core/trace/cluster/compare-votes.ts";
import { isQuorum, supportOf } from "../../core/trace/cluster/quorum.ts";
import type { TraceCluster, ZxidRange } from "../../core/trace/format/events.ts";
import {
  containsZxid,
  emptyLog,
  lastZxidOf,
  logAfter,
  subtractLog,
  type TransactionLog,
  transactionCountOf,
} from "../../core/zab/transaction-log.ts";
import { compareZxids, makeZxid } from "../../core/zxid.ts";
import { compareData } from "./data-files/compare-data.ts";
import { hasUnreadRecords, isDamaged, lacksLogs } from "./data-files/startup.ts";
import type { Member, StoppedServers } from "./disk.ts";
import { type DiskServer, type Doubt, findDoubt, listDiskServers, uniteWrites } from "./disk-servers.ts";
import {
  type Candidates,
  findRescue,
  findSideChoice,
  findStartOrder,
  mayBeWiped,
  type StartPlan,
} from "./start-plan.ts";

export interface QuorumAdvice {
  readonly quorums: readonly FirstQuorum[];
  /** Undefined if the order makes no difference, or if the disks show nothing that would help. */
  readonly plan: StartPlan | undefined;
  /** Whether every first quorum loses writes that were read. */
  readonly alwaysLoses: boolean;
  /** A real ensemble has at least three voters, so servers that were not given could form another quorum. */
  readonly hasTooFewDisks: boolean;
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
  /** About the first leader that the advice allows, and that may lack more than is listed. */
  readonly doubt: Doubt | undefined;
  /** Whether all disks look whole, and no quorum of them has a write that some leader lacks. */
  readonly isLossOnNoQuorum: boolean;
  /** The servers whose snapshot has writes that they would have to delete for some leader. */
  readonly mayKeepInSnapshot: readonly number[];
  /** The servers whose directory is missing, or does not load. */
  readonly unread: readonly number[];
  /** The servers whose dataLogDir may have been left out. */
  readonly withoutLogs: readonly number[];
  /** The servers that start without the rest of a damaged log. */
  readonly partlyRead: readonly number[];
  /** The voters that are declared down, and have writes that `best.leader` lacks. */
  readonly downWithMore: readonly number[];
}

type Choice = Pick<QuorumAdvice, "best" | "worse" | "include" | "onlyIncluded" | "exclude">;
type Gaps = Pick<QuorumAdvice, "unread" | "withoutLogs" | "partlyRead">;

/** Five voters have ten smallest quorums, and seven have 35. */
export const maxListedVoters = 5;

/**
 * Suppose that S1 has the writes 1:1 to 1:9, and that S2 and S3 end at 1:5. S1 leads the quorums S1+S2 and S1+S3. But
 * S3 leads S2+S3, and S1 then deletes 1:6 to 1:9. So S1+S2 is `best`, S2+S3 is `worse`, and `include` is S1. The `plan`
 * starts S1 and S2 first, and S3 once there is a leader.
 */
export function adviseFirstQuorum(stopped: StoppedServers): QuorumAdvice {
  const candidates = rankCandidates(stopped);
  const { servers } = candidates;
  const gaps = findGaps(stopped, servers);
  const quorums = predictQuorums(stopped, candidates, gaps);
  const choice = chooseServers(quorums, candidates);
  const downWithMore = findDownWithMore(stopped, servers, choice);
  const hasTooFewDisks = stopped.areMembersAssumed && stopped.disks.length < 3;
  const mayAdvise = quorums.length > 0 && !hasTooFewDisks;
  const plan = mayAdvise ? choosePlan(candidates, choice, gaps, downWithMore) : undefined;
  return {
    quorums,
    plan,
    alwaysLoses: mayAdvise && (plan?.kind === "choose-side" || quorums.every(({ lacks }) => lacks.length > 0)),
    hasTooFewDisks,
    ...choice,
    doubt: findFirstDoubt(quorums, candidates, choice),
    isLossOnNoQuorum: isLossOnNoQuorum(quorums, candidates),
    mayKeepInSnapshot: sidsOf(servers.filter((server) => quorums.some((quorum) => mayKeepInSnapshot(server, quorum)))),
    ...gaps,
    downWithMore,
  };
}

/** Who can start, and whose vote wins? */
function rankCandidates(stopped: StoppedServers): Candidates {
  const servers = listDiskServers(stopped);
  const started = servers.filter(({ sid }) => !stopped.down.includes(sid));
  const ranked = started
    .filter(({ role, weight }) => role === "participant" && weight !== 0)
    .sort((a, b) => (isBetterVote(voteOf(a), voteOf(b)) ? -1 : 1));
  const cluster = { servers: stopped.members.map((member) => ({ ...member, zxid: 0n, epoch: 0, electionEpoch: 0 })) };
  return { cluster, servers, started, ranked };
}

/** Who may have writes that were not read? */
function findGaps({ members, disks }: StoppedServers, servers: readonly DiskServer[]): Gaps {
  const isUnread = ({ sid, role }: Member) => {
    const disk = disks.find((given) => given.sid === sid);
    // An observer that was left out is no reason for doubt, because it gets only writes that a quorum has.
    return disk ? disk.startup.kind === "refuses" : role === "participant";
  };
  return {
    unread: sidsOf(members.filter(isUnread)),
    withoutLogs: sidsOf(servers.filter(({ startup }) => lacksLogs(startup))),
    partlyRead: sidsOf(servers.filter(({ startup }) => hasUnreadRecords(startup))),
  };
}

/** Which quorums can form first, and what does each lose? */
function predictQuorums(stopped: StoppedServers, { cluster, servers, ranked }: Candidates, gaps: Gaps): FirstQuorum[] {
  const assumes: Assumption[] = [];
  if (stopped.areMembersAssumed) assumes.push("all-voters-given");
  if (servers.some(hasWritesInSnapshot)) assumes.push("snapshots-agree");
  const hasGaps = Object.values(gaps).some((sids) => sids.length > 0);
  const doubted = ranked.filter((leader) => hasGaps || findDoubt(leader, servers));
  return listQuorums(cluster, ranked).map((quorum) =>
    describeQuorum(quorum, servers, { mayLackMore: doubted.includes(quorum[0]), assumes }),
  );
}

function findDownWithMore({ down }: StoppedServers, servers: readonly DiskServer[], { best }: Choice): number[] {
  const ahead = best ? [...best.deletedBy, ...best.cannotJoin] : [];
  return sidsOf(servers.filter(({ sid, role }) => role === "participant" && down.includes(sid) && ahead.includes(sid)));
}

function findFirstDoubt(quorums: readonly FirstQuorum[], { servers, ranked }: Candidates, { worse }: Choice) {
  const allowed = quorums.filter((quorum) => !worse.includes(quorum));
  const leaders = ranked.filter(({ sid }) => allowed.some(({ leader }) => leader === sid));
  return leaders.flatMap((leader) => findDoubt(leader, servers) ?? [])[0];
}

function isLossOnNoQuorum(quorums: readonly FirstQuorum[], { cluster, servers, ranked }: Candidates): boolean {
  const isLossListed =
    servers.length === cluster.servers.length &&
    servers.every(({ zxid, startup }) => zxid > 0n && !isDamaged(startup)) &&
    quorums.every(({ mayLackMore, hasHole }) => !mayLackMore && !hasHole);
  const leaders = ranked.filter(({ sid }) => quorums.some(({ leader }) => leader === sid));
  return isLossListed && !leaders.some((leader) => lacksWriteOfQuorum(cluster, leader, servers));
}

function choosePlan(
  candidates: Candidates,
  { best, worse }: Choice,
  { unread, partlyRead }: Gaps,
  downWithMore: readonly number[],
): StartPlan | undefined {
  if (!best) return undefined;
  const sideChoice = findSideChoice(candidates);
  if (sideChoice) return sideChoice;
  const order = worse.length > 0 ? findStartOrder(candidates, best.leader) : undefined;
  const mayLose = best.lacks.length > 0 || mayBeWiped(candidates, best.leader);
  // With weights, a worse server can be a quorum alone. A hole also prevents an order, but has its own repair.
  const isRace = worse.length > 0 && !order && !candidates.started.some(({ hasHole }) => hasHole);
  if (!mayLose && !isRace) return order;
  // The data that was not read may be newer.
  const rescue = unread.length + partlyRead.length === 0 ? findRescue(candidates) : undefined;
  if (rescue) return rescue;
  // The user keeps the writes of a server that is down by starting that server.
  return downWithMore.length > 0 ? order : { kind: "choose-source", order };
}

function snapshotOf({ startup }: DiskServer): bigint {
  return startup.snapshot?.zxid ?? 0n;
}

/** A new ensemble's first leader sends the snapshot 1:0 before it accepts a write. */
function hasWritesInSnapshot(server: DiskServer): boolean {
  return ![0n, makeZxid(1)].includes(snapshotOf(server));
}

/** A TRUNC cuts only the log, and the server then loads its snapshot again (ZOOKEEPER-1549). */
function mayKeepInSnapshot(server: DiskServer, { lacks, deletedBy }: FirstQuorum): boolean {
  const isInSnapshot = ([first]: ZxidRange) => first <= snapshotOf(server) && containsZxid(server.writes, first);
  return deletedBy.includes(server.sid) && lacks.some(isInSnapshot);
}

function voteOf({ sid, zxid, epoch }: DiskServer) {
  return { leader: sid, zxid, peerEpoch: epoch };
}

/** A quorum's servers, with its leader first. */
type Quorum = readonly [DiskServer, ...DiskServer[]];

/** @param ranked the voters that can start, with the best vote first */
function listQuorums(cluster: TraceCluster, ranked: readonly DiskServer[]): Quorum[] {
  const formsQuorum = (members: readonly Member[]) => isQuorum(supportOf(cluster, sidsOf(members)));
  const pools = ranked.map((leader, at): Quorum => [leader, ...ranked.slice(at + 1)]).filter(formsQuorum);
  if (countVoters(cluster) > maxListedVoters) return pools;
  return pools.flatMap(([leader, ...others]) =>
    listSubsets(others.sort((a, b) => a.sid - b.sid))
      .map((followers): Quorum => [leader, ...followers])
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
  members: Quorum,
  servers: readonly DiskServer[],
  { mayLackMore, assumes }: Pick<FirstQuorum, "mayLackMore" | "assumes">,
): FirstQuorum {
  const [leader] = members;
  const lacks = subtractLog(uniteWrites(servers), leader.writes);
  // A server that has completed an epoch has everything from before it.
  const hasUnlisted = ({ unknownBefore }: DiskServer) => unknownBefore > leader.epoch;
  const ahead = servers.filter((server) => hasUnlisted(server) || hasDiverged(server, leader));
  // Leader.getEpochToPropose, and Learner.registerWithLeader.
  const newEpoch = Math.max(...members.map(({ acceptedEpoch }) => acceptedEpoch)) + 1;
  const hasHole = leader.hasHole || lacks.some(({ first }) => servers.some((one) => isSkipped(first, one, leader)));
  return {
    servers: sortUnique(sidsOf(members)),
    leader: leader.sid,
    lacks: lacks.map(({ first, last }) => [first, last]),
    mayLackMore,
    assumes,
    hasHole,
    mayBeAcknowledged: hasHole || mayLackMore || lacks.length > 0,
    deletedBy: sidsOf(ahead.filter(({ acceptedEpoch }) => acceptedEpoch <= newEpoch)),
    cannotJoin: sidsOf(ahead.filter(({ acceptedEpoch }) => acceptedEpoch > newEpoch)),
  };
}

/** A leader looks only at a follower's last zxid (LearnerHandler.syncFollower). */
function hasDiverged({ writes }: DiskServer, leader: DiskServer): boolean {
  const last = lastZxidOf(writes);
  return last > 0n && !containsZxid(leader.writes, last) && !(leader.hasHole && last < leader.zxid);
}

/**
 * Two servers that share a write should share all earlier ones. So the end of an epoch is missing on the leader's disk.
 * A server with a hole is no witness: it may have loaded writes that its damaged snapshot had replaced.
 */
function isSkipped(zxid: bigint, witness: DiskServer, leader: DiskServer): boolean {
  if (witness.hasHole || !containsZxid(witness.writes, zxid)) return false;
  const later = logAfter(witness.writes, zxid);
  const sharesLaterZxid = transactionCountOf(subtractLog(later, leader.writes)) < transactionCountOf(later);
  return sharesLaterZxid && compareData(leader.startup, witness.startup) !== "conflicting";
}

/** Of each range that the leader lacks, the first write is on the most disks. */
function lacksWriteOfQuorum(cluster: TraceCluster, leader: DiskServer, servers: readonly DiskServer[]): boolean {
  const firstWrites = servers.flatMap(({ writes }) => subtractLog(writes, leader.writes).map(({ first }) => first));
  return firstWrites.some((zxid) => {
    const holders = sidsOf(servers.filter(({ writes }) => containsZxid(writes, zxid)));
    return isQuorum(supportOf(cluster, holders));
  });
}

/** Which quorum keeps the most, and who must be in it or stay out? */
function chooseServers(quorums: readonly FirstQuorum[], { servers, ranked }: Candidates): Choice {
  const quorumOf = ({ sid }: Member) => quorums.find(({ leader }) => leader === sid);
  const [newest] = ranked
    .filter((server) => quorumOf(server)?.hasHole === false)
    .sort((a, b) => compareZxids(b.zxid, a.zxid));
  const best = newest && quorumOf(newest);
  if (!best) return { best, worse: [], include: [], onlyIncluded: emptyLog, exclude: [] };
  const isAsGood = (server: DiskServer) => {
    const quorum = quorumOf(server);
    if (server.hasHole || quorum?.hasHole || subtractLog(newest.writes, server.writes).length > 0) return false;
    return newest.unknownBefore <= server.epoch;
  };
  const exclude = ranked.slice(0, ranked.findIndex(isAsGood));
  const rest = ranked.slice(exclude.length);
  const firstWorse = rest.find((server) => !isAsGood(server) && quorumOf(server));
  const include = firstWorse ? rest.slice(0, rest.indexOf(firstWorse)) : [];
  return {
    best,
    worse: quorums.filter(({ leader }) => ranked.some((server) => server.sid === leader && !isAsGood(server))),
    include: sortUnique(sidsOf(include)),
    onlyIncluded: subtractLog(newest.writes, uniteWrites(servers.filter((server) => !include.includes(server)))),
    exclude: sortUnique(sidsOf(exclude)),
  };
}
