/**
 * A model of one server's data on disk and in memory, following ZooKeeper's Java code. It uses plain arrays of zxids,
 * without ranges or sharing.
 */
import type { ServerState } from "../../../../src/core/trace/format/events.ts";

const counterBits = 32n;
const counterMask = (1n << counterBits) - 1n;

export function epochOf(zxid: bigint): number {
  return Number(zxid >> counterBits);
}

export function counterOf(zxid: bigint): bigint {
  return zxid & counterMask;
}

export function zxidOf(epoch: number, counter: bigint): bigint {
  return (BigInt(epoch) << counterBits) | counter;
}

/** Returns all zxids of an epoch up to the given one: e:1 to e:c for the zxid e:c. */
export function upTo(zxid: bigint): bigint[] {
  const list: bigint[] = [];
  for (let at = zxid - counterOf(zxid) + 1n; at <= zxid; at++) list.push(at);
  return list;
}

export function highest(a: bigint, b: bigint): bigint {
  return a > b ? a : b;
}

/**
 * A server's synchronization with its leader, from when the leader announces it until the server has written it to
 * disk.
 */
export interface Pending {
  readonly mode: "DIFF" | "TRUNC" | "SNAP";
  /** For a TRUNC, the zxid to which the server truncates its log. This happens immediately. */
  readonly cut: bigint;
  /** The transactions that the server has after the synchronization. */
  readonly txns: readonly bigint[];
  readonly last: bigint;
  /** For a SNAP, the transactions that the leader has in its data tree but not in its log. */
  readonly inTree: readonly bigint[];
  /**
   * The committed transactions that the leader sends one by one. After a TRUNC, they are applied but reach the disk
   * only with a snapshot.
   */
  readonly sent: readonly bigint[];
}

export class ServerModel {
  readonly sid: number;
  readonly votes: boolean;
  state: ServerState = "DOWN";
  phase: "discovery" | "synchronization" | "broadcast" | undefined;
  /** The transactions on the server's disk, whether in its log or in a snapshot. */
  txns: bigint[];
  /**
   * The transactions that are in the server's data tree but not in its log, because a TRUNC does not remove them from a
   * snapshot.
   */
  inTree: bigint[] = [];
  /**
   * The zxid of the newest snapshot on the server's disk. Transactions logged before it are not replayed at startup.
   */
  snapshot: bigint;
  /**
   * The first zxid of each of the server's log files, as in their names (`log.…`). `appends` says whether the process
   * has the newest file open.
   */
  files: bigint[];
  appends = false;
  /** The server's transactions that are only in a snapshot, although it has log files before and after them. */
  #unlogged: ReadonlySet<bigint> = new Set();
  /**
   * The value of `DataTree.lastProcessedZxid` in memory if that is not a transaction's zxid. Otherwise it is some lower
   * zxid.
   */
  floor: bigint;
  /** The zxid after which `ZKDatabase.committedLog` (in memory) begins. */
  base: bigint;
  acceptedEpoch: number;
  currentEpoch: number;
  pending: Pending | undefined;

  /** The transactions that the server logged during its last synchronization. */
  #logged: readonly bigint[] = [];

  constructor(
    sid: number,
    votes: boolean,
    txns: bigint[],
    snapshot: bigint,
    acceptedEpoch: number,
    currentEpoch: number,
  ) {
    this.sid = sid;
    this.votes = votes;
    this.txns = txns;
    this.snapshot = snapshot;
    // Start a new log file after the snapshot, which is assumed to have been taken when a file was full.
    const begins = [txns[0], txns.find((zxid) => zxid > snapshot)].filter((zxid) => zxid !== undefined);
    this.files = [...new Set(begins)];
    this.floor = snapshot;
    this.base = snapshot;
    this.acceptedEpoch = acceptedEpoch;
    this.currentEpoch = currentEpoch;
  }

  /** The server's last zxid, as `QuorumPeer.getLastLoggedZxid` returns it. */
  get last(): bigint {
    return highest(this.txns.at(-1) ?? 0n, this.floor);
  }

  /**
   * Returns the contents of `ZKDatabase.committedLog` if everything up to `committed` is committed. It holds at most
   * commitLogCount + 1 transactions.
   */
  kept(committed: bigint, commitLogCount: number): bigint[] {
    return this.txns.filter((zxid) => zxid > this.base && zxid <= committed).slice(-(commitLogCount + 1));
  }

  /** Takes the snapshot that a server takes when it begins to lead (`ZooKeeperServer.loadData`). */
  lead(): void {
    this.snapshot = this.last;
  }

  /** Appends transactions to the log. A process that has no log file open starts a new one (`FileTxnLog.append`). */
  log(zxids: readonly bigint[]): void {
    this.txns.push(...zxids);
    const [first] = zxids;
    if (first === undefined) return;
    if (!this.appends) this.files.push(first);
    this.appends = true;
  }

  /** The transactions that can be read from the server's log files. */
  get logged(): bigint[] {
    return this.txns.filter((zxid) => !this.#unlogged.has(zxid));
  }

  /**
   * Writes the pending synchronization to disk, as `Learner.syncWithLeader` does at NEWLEADER. TRUNC and SNAP end with
   * a snapshot.
   */
  synchronized(): void {
    const { pending } = this;
    this.pending = undefined;
    if (!pending) return;
    const { mode, cut, txns, last, sent } = pending;
    if (mode === "TRUNC") this.#truncate(cut);
    else if (mode === "SNAP") this.#restore(pending.inTree);
    if (mode !== "DIFF") {
      const applied = sent.at(-1) ?? cut;
      this.txns = txns.filter((zxid) => zxid <= applied);
      this.#unlogged = new Set([...this.#unlogged, ...sent]);
    }
    const had = this.txns.at(-1) ?? 0n;
    this.#logged = txns.filter((zxid) => zxid > had);
    this.log(this.#logged);
    if (mode === "DIFF") return;
    // After a TRUNC, an older snapshot with a higher zxid in its name still counts as the newest
    // (`FileSnap.findNValidSnapshots`).
    this.snapshot = mode === "TRUNC" ? highest(this.snapshot, last) : last;
    if (mode === "SNAP") this.#load();
  }

  /** Removes the transactions of the last DIFF, because the server crashed before it had written them. */
  unlog(): void {
    this.txns = this.txns.filter((zxid) => !this.#logged.includes(zxid));
  }

  /** Makes the server LOOKING again. A pending synchronization is discarded, but a truncated log stays truncated. */
  look(): void {
    const { pending } = this;
    this.pending = undefined;
    this.phase = undefined;
    if (!pending || pending.mode === "DIFF") return;
    // An unfinished TRUNC still truncates the log. After an unfinished SNAP, Learner.shutdown clears the database, so
    // it is loaded from disk again.
    if (pending.mode === "TRUNC") this.#truncate(pending.cut);
    else this.#load();
  }

  /**
   * Truncates the log as `ZKDatabase.truncateLog` does. A snapshot taken after the truncation point stays on disk and
   * is loaded again, including the transactions that should have been removed (ZOOKEEPER-1549).
   */
  #truncate(cut: bigint): void {
    this.inTree = this.treeAfter(cut);
    this.txns = this.txns.filter((zxid) => zxid <= cut);
    this.#load();
    this.files = this.files.filter((first) => first <= cut);
    this.appends = false;
    // DataTree.lastProcessedZxid becomes the zxid that the leader sent, even if that is not a transaction.
    this.floor = cut;
  }

  /**
   * Returns the transactions that the server has in its data tree but not in its log, after the log is truncated to
   * `cut`.
   */
  treeAfter(cut: bigint): bigint[] {
    const kept = this.txns.filter((zxid) => zxid > cut && zxid <= this.snapshot);
    return [...new Set([...this.inTree, ...kept])].sort((a, b) => (a < b ? -1 : 1));
  }

  /**
   * Replaces the server's data by a snapshot from the leader. The old log files are dropped, because they do not lead
   * up to the snapshot.
   */
  #restore(inTree: readonly bigint[]): void {
    this.inTree = [...inTree];
    this.files = [];
    this.appends = false;
    this.#unlogged = new Set();
  }

  crash(): void {
    this.look();
    this.appends = false;
    this.#load();
  }

  /** Loads the newest snapshot and the transactions logged after it (`ZKDatabase.loadDataBase`). */
  #load(): void {
    this.floor = this.snapshot;
    this.base = this.snapshot;
  }
}
