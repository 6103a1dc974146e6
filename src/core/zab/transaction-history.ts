import { higherZxid } from "../zxid.ts";
import {
  appendToLog,
  emptyLog,
  lastZxidOf,
  logAfter,
  logUpTo,
  mergeLogs,
  type TransactionLog,
  takeNewest,
} from "./transaction-log.ts";

/** One server's copy of the transaction history, on disk and in memory. Immutable. */
export interface History {
  /** The acceptedEpoch file: the last epoch that the server accepted as a learner or proposed as a leader. */
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
  /** The transactions that the server has logged or received in a snapshot from its leader. */
  readonly log: TransactionLog;
  /**
   * Transactions that are in memory (the data tree) but not in the transaction log.
   *
   * A follower that truncates its log reloads its last snapshot afterwards. That snapshot can bring the removed
   * transactions back into memory (ZOOKEEPER-1549).
   */
  readonly treeOnly: TransactionLog;
  /** On disk: the zxid of the last snapshot. At startup, the server replays only the transactions after it. */
  readonly snapshot: bigint;
  /**
   * The first zxid of each transaction log file on the server's disk, oldest file first. The list is cleared when the
   * server replaces its data with a snapshot from the leader.
   */
  readonly files: readonly bigint[];
  readonly beginsFile: boolean;
  /**
   * The zxid that the server votes with. Normally this is the zxid of its last transaction.
   *
   * A new leader sets it to the start of its epoch, such as 2:0. A follower gets that value too if it loads the
   * leader's snapshot before the epoch's first write.
   */
  readonly zxid: bigint;
  /** In memory: the last zxid applied to the data tree (DataTree.lastProcessedZxid). */
  readonly processed: bigint;
  /** In memory: the most recently applied transactions, kept for synchronizing learners (ZKDatabase.committedLog). */
  readonly committedLog: TransactionLog;
}

/** Simulates startup: loads the snapshot and replays the transactions logged after it (ZKDatabase.loadDataBase). */
export function loadDatabase(history: History, commitLogCount: number): History {
  const { log, snapshot } = history;
  const zxid = higherZxid(lastZxidOf(log), snapshot);
  const committedLog = trimCommittedLog(logAfter(log, snapshot), commitLogCount);
  return { ...history, zxid, processed: zxid, committedLog, beginsFile: true };
}

/** Applies all logged transactions when a server stops following or leading (ZKDatabase.fastForwardDataBase). */
export function fastForward(history: History, commitLogCount: number): History {
  return commit(history, history.zxid, commitLogCount);
}

/** Applies the logged transactions up to and including `zxid`. */
export function commit(history: History, zxid: bigint, commitLogCount: number): History {
  if (zxid <= history.processed) return history;
  const applied = logAfter(logUpTo(history.log, zxid), history.processed);
  const committedLog = trimCommittedLog(appendToLog(history.committedLog, applied), commitLogCount);
  // Listing the fields is faster in V8 than an object spread, and this runs for every write on every server.
  const { acceptedEpoch, currentEpoch, log, treeOnly, snapshot, files, beginsFile, zxid: last } = history;
  return {
    acceptedEpoch,
    currentEpoch,
    log,
    treeOnly,
    snapshot,
    files,
    beginsFile,
    zxid: last,
    processed: zxid,
    committedLog,
  };
}

export function logTransactions(history: History, log: TransactionLog): History {
  const [run] = log;
  if (!run) return history;
  const files = history.beginsFile ? [...history.files, run.first] : history.files;
  const { acceptedEpoch, currentEpoch, treeOnly, snapshot, processed, committedLog } = history;
  return {
    acceptedEpoch,
    currentEpoch,
    log: appendToLog(history.log, log),
    treeOnly,
    snapshot,
    files,
    beginsFile: false,
    zxid: lastZxidOf(log),
    processed,
    committedLog,
  };
}

export interface Snapshot extends Pick<History, "log" | "treeOnly"> {
  readonly zxid: bigint;
}

export function restoreSnapshot(history: History, { log, treeOnly, zxid }: Snapshot): History {
  const memory = { zxid, processed: zxid, committedLog: emptyLog, beginsFile: true };
  return { ...history, log, treeOnly, files: [], ...memory };
}

/**
 * Removes the transactions after `zxid` from a learner's log, as the leader's TRUNC packet demands. The learner then
 * reloads its last snapshot. Removed transactions that are in this snapshot therefore stay in memory
 * (ZKDatabase.truncateLog, Learner.syncWithLeader).
 */
export function truncateHistory(history: History, zxid: bigint, commitLogCount: number): History {
  const { log, treeOnly, snapshot } = history;
  const disk = {
    log: logUpTo(log, zxid),
    treeOnly: mergeLogs(treeOnly, logAfter(logUpTo(log, snapshot), zxid)),
    files: history.files.filter((first) => first <= zxid),
  };
  return { ...loadDatabase({ ...history, ...disk }, commitLogCount), zxid, processed: zxid };
}

/**
 * Shortens the in-memory list of recent commits to the newest `commitLogCount + 1` entries. The extra entry matches
 * ZooKeeper, which checks the list's length before it adds a commit (addCommittedProposal).
 */
function trimCommittedLog(log: TransactionLog, commitLogCount: number): TransactionLog {
  return takeNewest(log, commitLogCount + 1);
}
