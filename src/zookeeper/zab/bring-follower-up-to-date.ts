import { counterOf, epochOf } from "../../zxid.ts";
import type { SyncReason } from "./packets.ts";
import type { History } from "./transaction-history.ts";
import {
  appendToLog,
  containsZxid,
  emptyLog,
  lastZxidOf,
  logAfter,
  logUpTo,
  type TransactionLog,
} from "./transaction-log.ts";

/** How a leader brings a learner up to date. */
export interface SyncPlan {
  readonly mode: "DIFF" | "TRUNC" | "SNAP";
  readonly why: SyncReason;
  /** The zxid in the leader's packet. For DIFF and SNAP, the last zxid sent. For TRUNC, the last zxid to keep. */
  readonly zxid: bigint;
  /** The committed transactions that the leader sends after its DIFF or TRUNC packet. */
  readonly proposals: TransactionLog;
  /** The learner's last zxid after synchronization. */
  readonly last: bigint;
}

/**
 * Chooses DIFF, TRUNC or SNAP for a learner whose last zxid is `zxid` (LearnerHandler.syncFollower and
 * queueCommittedProposals).
 *
 * A real leader reads old transactions from disk only up to a third of the snapshot size (snapshotSizeFactor). One 64
 * MiB log file usually exceeds that, so the simulated leader reads only its newest file.
 *
 * @param leader the leader's data; only applied transactions count
 */
export function planSync(zxid: bigint, leader: History): SyncPlan {
  const { processed, committedLog } = leader;
  const minCommittedLog = committedLog[0]?.first ?? processed;
  const maxCommittedLog = committedLog.length > 0 ? lastZxidOf(committedLog) : processed;
  // A zxid with counter 0, such as 2:0, is not a transaction, so a follower at that zxid has nothing to truncate.
  const isEpochStart = counterOf(zxid) === 0;

  if (zxid === processed) return { mode: "DIFF", why: "same", zxid, proposals: emptyLog, last: zxid };
  if (zxid > maxCommittedLog && !isEpochStart)
    return { mode: "TRUNC", why: "ahead", zxid: maxCommittedLog, proposals: emptyLog, last: maxCommittedLog };
  if (zxid > maxCommittedLog) return snapshot("unknown", processed);
  if (zxid >= minCommittedLog) return proposalsFrom(committedLog, zxid, maxCommittedLog, processed);
  const onDisk = readNewestLogFile(zxid, minCommittedLog, leader);
  if (lastZxidOf(onDisk) < minCommittedLog) return snapshot("too-far", processed);
  return proposalsFrom(appendToLog(onDisk, logAfter(committedLog, minCommittedLog)), zxid, maxCommittedLog, processed);
}

/**
 * Reads transactions that are too old for the leader's in-memory log from its newest log file. Returns none if the
 * learner is further behind than that file.
 */
function readNewestLogFile(zxid: bigint, minCommittedLog: bigint, { files, log }: History): TransactionLog {
  const newest = files.at(-1);
  const isThere = newest !== undefined && (newest < zxid || (newest === zxid && files.length === 1));
  return isThere ? logAfter(logUpTo(log, minCommittedLog), newest - 1n) : emptyLog;
}

function snapshot(why: SyncReason, zxid: bigint): SyncPlan {
  return { mode: "SNAP", why, zxid, proposals: emptyLog, last: zxid };
}

/**
 * Plans how to synchronize a learner from the leader's `log`, given the learner's last `zxid`:
 * - DIFF if `log` contains that zxid, or its counter is 0.
 * - Otherwise SNAP if the next transaction in `log` is from another epoch.
 * - Otherwise TRUNC.
 */
function proposalsFrom(log: TransactionLog, zxid: bigint, maxCommittedLog: bigint, processed: bigint): SyncPlan {
  const proposals = logAfter(log, zxid);
  const last = proposals.length > 0 ? lastZxidOf(proposals) : zxid;
  const known = containsZxid(log, zxid);
  if (known || counterOf(zxid) === 0) {
    const why = !known ? "new-epoch" : proposals.length > 0 ? "behind" : "same";
    return { mode: "DIFF", why, zxid: maxCommittedLog, proposals, last };
  }
  const next = proposals[0]?.first ?? zxid;
  if (epochOf(next) !== epochOf(zxid)) return snapshot("other-epoch", processed);
  return { mode: "TRUNC", why: "diverged", zxid: lastZxidOf(logUpTo(log, zxid)), proposals, last };
}
