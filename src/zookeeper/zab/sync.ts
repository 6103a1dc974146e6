import { counterOf, epochOf } from "../../zxid.ts";
import type { History } from "./history.ts";
import type { SyncReason } from "./packets.ts";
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
  /**
   * The zxid that the leader's DIFF, TRUNC or SNAP packet carries: the end of the DIFF or snapshot, or the last zxid
   * that a TRUNC keeps.
   */
  readonly zxid: bigint;
  /** The committed transactions that the leader sends after its DIFF or TRUNC packet. */
  readonly proposals: TransactionLog;
  /** The learner's last zxid once it has applied everything that the leader sends to synchronize it. */
  readonly last: bigint;
}

/**
 * Chooses DIFF, TRUNC or SNAP for a learner whose last zxid is `zxid` (LearnerHandler.syncFollower and
 * queueCommittedProposals).
 *
 * The leader reads transactions from memory or from its newest log file, but never from older files. ZooKeeper limits
 * such reads to a third of the snapshot size (snapshotSizeFactor), and one 64 MiB log file usually exceeds that.
 *
 * @param leader the leader's history; only applied transactions are considered
 */
export function planSync(zxid: bigint, leader: History): SyncPlan {
  const { processed, committedLog } = leader;
  const least = committedLog[0]?.first ?? processed;
  const most = committedLog.length > 0 ? lastZxidOf(committedLog) : processed;
  // A zxid with counter 0 marks the start of an epoch, not a transaction, so it is in no log. A learner with that zxid
  // has logged nothing since its last snapshot.
  const isBegin = counterOf(zxid) === 0;

  if (zxid === processed) return { mode: "DIFF", why: "same", zxid, proposals: emptyLog, last: zxid };
  if (zxid > most && !isBegin) return { mode: "TRUNC", why: "ahead", zxid: most, proposals: emptyLog, last: most };
  if (zxid > most) return snapshot("unknown", processed);
  if (zxid >= least) return proposalsFrom(committedLog, zxid, most, processed);
  const onDisk = readNewestLogFile(zxid, least, leader);
  if (lastZxidOf(onDisk) < least) return snapshot("too-far", processed);
  return proposalsFrom(appendToLog(onDisk, logAfter(committedLog, least)), zxid, most, processed);
}

/**
 * Returns the transactions in the leader's newest log file, up to zxid `least`. Returns none if the file does not reach
 * back to `zxid`, the learner's last zxid.
 */
function readNewestLogFile(zxid: bigint, least: bigint, { files, log }: History): TransactionLog {
  const newest = files.at(-1);
  const isThere = newest !== undefined && (newest < zxid || (newest === zxid && files.length === 1));
  return isThere ? logAfter(logUpTo(log, least), newest - 1n) : emptyLog;
}

function snapshot(why: SyncReason, zxid: bigint): SyncPlan {
  return { mode: "SNAP", why, zxid, proposals: emptyLog, last: zxid };
}

/**
 * Plans the synchronization of a learner whose last zxid is `zxid`. If the leader's log has that zxid, the plan is a
 * DIFF. Otherwise it is a TRUNC, or a SNAP if the leader's next transaction is from another epoch.
 */
function proposalsFrom(log: TransactionLog, zxid: bigint, most: bigint, processed: bigint): SyncPlan {
  const proposals = logAfter(log, zxid);
  const last = proposals.length > 0 ? lastZxidOf(proposals) : zxid;
  const known = containsZxid(log, zxid);
  if (known || counterOf(zxid) === 0) {
    const why = !known ? "new-epoch" : proposals.length > 0 ? "behind" : "same";
    return { mode: "DIFF", why, zxid: most, proposals, last };
  }
  const next = proposals[0]?.first ?? zxid;
  if (epochOf(next) !== epochOf(zxid)) return snapshot("other-epoch", processed);
  return { mode: "TRUNC", why: "diverged", zxid: lastZxidOf(logUpTo(log, zxid)), proposals, last };
}
