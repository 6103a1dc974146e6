import { counterOf, epochOf } from "../../core/zxid.ts";
import type { ConfiguredServer, Ensemble } from "../protocol-runner/protocol.ts";
import { append, commonPrefixLength, emptyLog, endOf, isUpToDate, type Log, lengthOf } from "./log.ts";
import {
  type Config,
  createDownServer,
  type Disk,
  type EffectCollector,
  keepsLease,
  type Progress,
  type RaftOptions,
  type Server,
} from "./model.ts";

export function createInitialServers({ servers, options }: Ensemble<RaftOptions>): ReadonlyMap<number, Server> {
  const transactionsByEpoch = countTransactionsByEpoch(servers);
  const logs = new Map(servers.map((server) => [server.sid, logOf(server, transactionsByEpoch)]));
  // No server may start below the highest term in any log, or it could win a term that has already had a leader.
  const newest = Math.max(...[...logs.values()].map((log) => endOf(log).term));
  const diskOf = ({ sid, epoch }: ConfiguredServer): Disk => ({
    term: Math.max(epoch, newest),
    log: logs.get(sid) ?? emptyLog,
  });
  const disks = new Map(servers.map((server) => [server.sid, diskOf(server)]));
  const sidsOf = (role: ConfiguredServer["role"]) => servers.filter((one) => one.role === role).map(({ sid }) => sid);
  const voters = sidsOf("participant");
  const learners = sidsOf("observer");
  const config: Config = { options, voters, learners, majority: Math.floor(voters.length / 2) + 1, disks };
  return new Map([...disks].map(([sid, disk]) => [sid, createDownServer(sid, config, disk)]));
}

/** Each zxid becomes an entry whose term is the zxid's epoch. */
function logOf({ zxid, log }: ConfiguredServer, transactionsByEpoch: ReadonlyMap<number, number>): Log {
  return log
    ? append(historyUpTo(transactionsByEpoch, zxidBeforeLog(log)), entriesOf(log))
    : historyUpTo(transactionsByEpoch, zxid);
}

/** An estimate from each epoch's highest zxid. */
function countTransactionsByEpoch(servers: readonly ConfiguredServer[]): ReadonlyMap<number, number> {
  const counters = new Map<number, number>();
  for (const { zxid, log } of servers) {
    const last = log ? zxidBeforeLog(log) : zxid;
    counters.set(epochOf(last), Math.max(counters.get(epochOf(last)) ?? 0, counterOf(last)));
  }
  return new Map([...counters].sort(([a], [b]) => a - b));
}

/** `counters` has the number of transactions in each epoch. */
function historyUpTo(counters: ReadonlyMap<number, number>, zxid: bigint): Log {
  let log: Log = emptyLog;
  for (const [term, counter] of counters) {
    if (term > epochOf(zxid)) break;
    const count = term < epochOf(zxid) ? counter : counterOf(zxid);
    if (count > 0) log = append(log, [{ term, count }]);
  }
  return log;
}

function entriesOf(zxids: readonly bigint[]): Log {
  return append(
    emptyLog,
    zxids.map((zxid) => ({ term: epochOf(zxid), count: 1 })),
  );
}

function zxidBeforeLog([first = 1n]: readonly bigint[]): bigint {
  return first - 1n;
}

/** An entry counts as committed if a majority has it and no future leader could overwrite it (§5.4.2). */
export function initialCommitIndex(config: Config, leader: number): number {
  const { voters, majority } = config;
  const logs = voters.map((sid) => diskLogOf(config, sid));
  const leaderLog = diskLogOf(config, leader);
  const shared = logs.map((log) => commonPrefixLength(log, leaderLog)).sort((a, b) => b - a);
  const electable = logs.filter((log) => {
    return logs.filter((other) => isUpToDate(endOf(log), endOf(other))).length >= majority;
  });
  return Math.min(shared[majority - 1] ?? 0, ...electable.map((log) => commonPrefixLength(log, leaderLog)));
}

/**
 * The highest term among the running servers. If another server has entries from that term that the leader lacks, the
 * term had a different leader, so the next term is used (§5.2).
 */
export function initialTerm(config: Config, leader: number, up: readonly number[]): number {
  const { disks } = config;
  const leaderLog = diskLogOf(config, leader);
  const term = Math.max(...up.map((sid) => disks.get(sid)?.term ?? 0));
  const others = [...disks.values()].filter(({ log }) => endOf(log).term === term);
  return Math.max(1, others.every(({ log }) => commonPrefixLength(log, leaderLog) === lengthOf(log)) ? term : term + 1);
}

/** For a scenario that starts with a leader. A voter is recorded as having voted for it. */
export function startWithLeader(collector: EffectCollector, leader: number, up: readonly number[]): void {
  const { sid, config, log } = collector.server;
  const term = initialTerm(config, leader, up);
  const leaderLog = diskLogOf(config, leader);
  const commitIndex = Math.min(initialCommitIndex(config, leader), commonPrefixLength(log, leaderLog));
  const votedFor = config.voters.includes(sid) ? leader : null;
  collector.set({ currentTerm: term, votedFor, leader, commitIndex, role: sid === leader ? "leader" : "follower" });
  if (sid !== leader) {
    collector.set({ leaderAlive: true });
    collector.resetElectionTimer();
    if (keepsLease(config.options)) collector.setTimer("lease", config.options.electionTimeout[0]);
    return;
  }
  const others = [...config.voters, ...config.learners].filter((other) => other !== sid);
  const progress = others.map((other): [number, Progress] => {
    if (!up.includes(other)) return [other, { match: 0, next: lengthOf(leaderLog) + 1, probing: true }];
    const match = commonPrefixLength(diskLogOf(config, other), leaderLog);
    return [other, { match, next: match + 1, probing: false }];
  });
  collector.set({ progress: new Map(progress) });
  collector.setTimer("heartbeat", config.options.heartbeat);
  if (!config.options.checkQuorum) return;
  // The scenario begins at a random time between two checks.
  collector.set({ answered: up });
  collector.setTimer("quorum", [1, config.options.electionTimeout[0]]);
}

function diskLogOf({ disks }: Config, sid: number): Log {
  return disks.get(sid)?.log ?? emptyLog;
}
