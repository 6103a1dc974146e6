import {
  appendToLog,
  emptyLog,
  lastZxidOf,
  logAfter,
  logUpTo,
  mergeLogs,
  type TransactionLog,
  takeNewest,
} from "./log.ts";

/** What a server has on disk and in memory of the ensemble's history. Immutable. */
export interface History {
  /** The epochs in its files: the one it has accepted last, and the one it has served in last. */
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
  /** The transactions that it has logged, and those that came with a snapshot of its leader's. */
  readonly log: TransactionLog;
  /**
   * In its tree for good, and in no log: a TRUNC cuts the log alone, and reads the last snapshot again, which may have
   * more (ZOOKEEPER-1549). Who takes a snapshot of such a server has it too.
   */
  readonly treeOnly: TransactionLog;
  /** On disk: the zxid of its last snapshot; when it starts it replays only what it logged after that. */
  readonly snapshot: bigint;
  /**
   * On disk: with which zxids the files of its log begin, in order; of what came with a snapshot no file is left that
   * could be read on from there. A process that has started begins a new file with what it logs first.
   */
  readonly files: readonly bigint[];
  readonly beginsFile: boolean;
  /**
   * The zxid that it votes with: that of its last transaction, or where an epoch begins, when it has led in that epoch
   * (in memory only) or has taken a snapshot from its leader.
   */
  readonly zxid: bigint;
  /** In memory: up to where it has applied what it logged (DataTree.lastProcessedZxid). */
  readonly processed: bigint;
  /** In memory: the newest of what it has applied, as it could send it to others (ZKDatabase.committedLog). */
  readonly committedLog: TransactionLog;
}

/** The process starts: it reads its snapshot, and applies all that it logged since (ZKDatabase.loadDataBase). */
export function loadDatabase(history: History, commitLogCount: number): History {
  const { log, snapshot } = history;
  const last = lastZxidOf(log);
  const zxid = last > snapshot ? last : snapshot;
  const committedLog = remembered(logAfter(log, snapshot), commitLogCount);
  return { ...history, zxid, processed: zxid, committedLog, beginsFile: true };
}

/** It leaves its leader, or stops leading: all that it logged now counts (ZKDatabase.fastForwardDataBase). */
export function fastForward(history: History, commitLogCount: number): History {
  return commit(history, history.zxid, commitLogCount);
}

/** It applies what it has logged, up to that zxid. */
export function commit(history: History, zxid: bigint, commitLogCount: number): History {
  if (zxid <= history.processed) return history;
  const applied = logAfter(logUpTo(history.log, zxid), history.processed);
  const committedLog = remembered(appendToLog(history.committedLog, applied), commitLogCount);
  // Once for every write and server: V8 makes an object of named fields faster than it spreads one.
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

/** It logs transactions. */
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

/** What a snapshot is made of, and the last zxid of that. */
export interface Snapshot extends Pick<History, "log" | "treeOnly"> {
  readonly zxid: bigint;
}

/** It takes in a snapshot of its leader's, in the place of all that it had. */
export function restoreSnapshot(history: History, { log, treeOnly, zxid }: Snapshot): History {
  const memory = { zxid, processed: zxid, committedLog: emptyLog, beginsFile: true };
  return { ...history, log, treeOnly, files: [], ...memory };
}

/**
 * It cuts off all that it logged after that zxid, and reads its last snapshot again (ZKDatabase.truncateLog). What that
 * has of what was cut off stays in its tree, which then counts as one of that zxid (Learner.syncWithLeader).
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

/** What fits in memory. One more than the setting says: the oldest goes before the newest comes (addCommittedProposal). */
function remembered(log: TransactionLog, commitLogCount: number): TransactionLog {
  return takeNewest(log, commitLogCount + 1);
}
