import type { Cluster, Server } from "../../scenario/model/cluster.ts";
import { counterOf, epochOf, makeZxid } from "../../zxid.ts";
import { type History, loadDatabase } from "../zab/history.ts";
import { appendToLog, emptyLog, logAfter, logUpTo, type TransactionLog, type ZxidRun } from "../zab/log.ts";

/**
 * What every server has when the simulation begins, by sid. Servers whose log is not given have one history in common,
 * each up to its zxid; those whose log is given have that, and before it what the others have.
 */
export function buildInitialHistories({ servers, commitLogCount }: Cluster): Map<number, History> {
  const common = commonHistory(servers);
  return new Map(servers.map((server) => [server.sid, historyOf(server, common, commitLogCount)]));
}

/** What a server has whose disk is empty. */
export function emptyHistory(commitLogCount: number): History {
  return historyOf({ zxid: 0n, epoch: 0, acceptedEpoch: 0 }, emptyLog, commitLogCount);
}

type Disk = Pick<Server, "zxid" | "epoch" | "acceptedEpoch" | "log" | "snapshot">;

function historyOf(server: Disk, common: TransactionLog, commitLogCount: number): History {
  const { zxid, epoch, acceptedEpoch } = server;
  const snapshot = server.snapshot ?? impliedSnapshot(server);
  const log = server.log ? appendToLog(logUpTo(common, beforeLog(server)), runsOf(server.log)) : logUpTo(common, zxid);
  // A snapshot is taken when a file of the log is full: the next one goes on behind it.
  const [newest] = logAfter(log, snapshot);
  const [oldest] = log;
  const begins = [oldest, newest].flatMap((run) => run?.first ?? []);
  const history: History = {
    acceptedEpoch,
    currentEpoch: epoch,
    log,
    treeOnly: emptyLog,
    snapshot,
    files: [...new Set(begins)],
    beginsFile: true,
    zxid,
    processed: zxid,
    committedLog: emptyLog,
  };
  return { ...loadDatabase(history, commitLogCount), zxid, processed: zxid };
}

/** The beginning of an epoch can only have come with a snapshot; so has what stands before a log that is given. */
function impliedSnapshot(server: Disk): bigint {
  if (server.log) return beforeLog(server);
  return counterOf(server.zxid) === 0 ? server.zxid : 0n;
}

/** The zxid before a given log: nothing, where it begins with the first transaction of all. */
function beforeLog({ log = [] }: Disk): bigint {
  const [first = 1n] = log;
  return first - 1n;
}

/** Of every epoch as many transactions as the zxids say that there were. */
function commonHistory(servers: readonly Server[]): TransactionLog {
  const counters = new Map<number, number>();
  for (const server of servers) {
    const zxid = server.log ? beforeLog(server) : server.zxid;
    const epoch = epochOf(zxid);
    counters.set(epoch, Math.max(counters.get(epoch) ?? 0, counterOf(zxid)));
  }
  return [...counters]
    .filter(([, counter]) => counter > 0)
    .sort(([a], [b]) => a - b)
    .map(([epoch, counter]): ZxidRun => ({ first: makeZxid(epoch, 1), last: makeZxid(epoch, counter) }));
}

function runsOf(zxids: readonly bigint[]): TransactionLog {
  let log: TransactionLog = emptyLog;
  for (const zxid of zxids) log = appendToLog(log, [{ first: zxid, last: zxid }]);
  return log;
}
