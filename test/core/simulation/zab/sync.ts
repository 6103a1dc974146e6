/** A reference implementation of `LearnerHandler.syncFollower` from ZooKeeper 3.8.0, using plain arrays. */
import type { SyncReason } from "../../../../src/core/trace/format/events.ts";
import { counterOf, epochOf } from "./server-model.ts";

/** A leader's data at the time when it decides how to synchronize a learner. */
export interface View {
  /** The last zxid that the leader has applied (`DataTree.lastProcessedZxid`). */
  readonly processed: bigint;
  /** The committed transactions that the leader keeps in memory (`ZKDatabase.committedLog`). */
  readonly kept: readonly bigint[];
  /** The first zxid of each of the leader's log files. `logged` holds the transactions in those files. */
  readonly files: readonly bigint[];
  readonly logged: readonly bigint[];
  /** All transactions that the leader has committed. */
  readonly committed: readonly bigint[];
  /** The transactions that the leader has in its data tree but not in its log. */
  readonly inTree: readonly bigint[];
  /** The transactions that the leader has proposed but not committed. */
  readonly outstanding: readonly bigint[];
}

export interface Sync {
  readonly mode: "DIFF" | "TRUNC" | "SNAP";
  readonly why: SyncReason;
  /**
   * The zxid from which the learner continues after a TRUNC or SNAP. After a DIFF, it is the learner's own last zxid.
   */
  readonly to: bigint;
  /** The committed transactions that the leader then sends to the learner one by one. */
  readonly sent: readonly bigint[];
}

export function syncFollower(peer: bigint, view: View): Sync {
  const { processed, kept } = view;
  const min = kept[0] ?? processed;
  const max = kept.at(-1) ?? processed;
  if (processed === peer) return { mode: "DIFF", why: "same", to: peer, sent: [] };
  if (peer > max && !isNewEpoch(peer)) return { mode: "TRUNC", why: "ahead", to: max, sent: [] };
  if (max >= peer && min <= peer) return queueCommitted(peer, kept) ?? snap("other-epoch");
  if (peer >= min) return snap("unknown");
  const onDisk = proposalsFromLog(peer, view).filter((zxid) => zxid <= min);
  // Send a snapshot if there is a gap between the end of the log on disk and the transactions in memory.
  if ((onDisk.at(-1) ?? 0n) < min) return snap("too-far");
  return queueCommitted(peer, [...onDisk, ...kept.filter((zxid) => zxid > min)]) ?? snap("other-epoch");

  function snap(why: SyncReason): Sync {
    return { mode: "SNAP", why, to: processed, sent: [] };
  }
}

/**
 * Returns the transactions that the leader can read from its log files (`ZKDatabase.getProposalsFromTxnLog`). There are
 * none if the log begins after the learner's zxid, or if more than one file would have to be read: at 64 MiB each, they
 * would exceed a third of any snapshot here.
 */
function proposalsFromLog(peer: bigint, { files, logged }: View): readonly bigint[] {
  const before = files.filter((first) => first < peer).at(-1);
  const stored = files.filter((first) => first >= (before ?? peer));
  const [opened, ...later] = stored;
  if (opened === undefined || opened > peer || later.length > 0) return [];
  return logged.filter((zxid) => zxid >= opened);
}

function isNewEpoch(zxid: bigint): boolean {
  return counterOf(zxid) === 0n;
}

/** Plans a DIFF or TRUNC as `LearnerHandler.queueCommittedProposals` does. Returns undefined if it queues neither. */
function queueCommitted(peer: bigint, kept: readonly bigint[]): Sync | undefined {
  let previous = -1n;
  let op: Omit<Sync, "sent"> | undefined;
  const sent: bigint[] = [];
  for (const zxid of kept) {
    if (zxid < peer) {
      previous = zxid;
      continue;
    }
    if (!op) {
      if (zxid === peer) {
        op = { mode: "DIFF", why: "behind", to: peer };
        continue;
      }
      if (isNewEpoch(peer)) op = { mode: "DIFF", why: "new-epoch", to: peer };
      else if (epochOf(zxid) !== epochOf(peer)) return undefined;
      else op = { mode: "TRUNC", why: "diverged", to: previous };
    }
    sent.push(zxid);
  }
  if (!op) return undefined;
  // If there is nothing to send, the learner has the same last transaction as the leader, although the leader's zxid
  // has moved on to its new epoch.
  return sent.length === 0 && op.why === "behind" ? { ...op, why: "same", sent } : { ...op, sent };
}
