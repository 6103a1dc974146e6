/** Types for the explanation entries ("facts") about Zab's discovery, synchronization and broadcast phases. */

import type { Support } from "../../trace/cluster/quorum.ts";
import type { SyncReason, ZxidRange } from "../../trace/format/events.ts";
import type { PossibleConfirmation } from "../rounds/initial-zxids-and-epochs.ts";
import type { OfServer } from "./trace-line-evidence.ts";

/** Discovery: the leader proposes a new epoch, one higher than the highest that a quorum has accepted. */
export interface DiscoveredFact extends OfServer {
  readonly kind: "discovered";
  readonly t: number;
  readonly epoch: number;
  /** The acceptedEpochs that the leader collected from the first quorum of servers, including the leader itself. */
  readonly heard: readonly { readonly sid: number; readonly epoch: number }[];
  /** The servers whose acceptedEpoch was the highest among those that the leader heard from. */
  readonly highest: readonly number[];
  /**
   * The followers and observers that accepted the leader's new epoch by the end of this scenario step or election, in
   * sid order.
   */
  readonly accepted: readonly number[];
  /** Whether a quorum has acknowledged the leader's new epoch by the end of this scenario step or election. */
  readonly answered: boolean;
}

/** Discovery: the leader rejects a follower whose data is newer than its own. */
export interface RefusedFact extends OfServer {
  readonly kind: "refused";
  readonly t: number;
  readonly from: number;
  /** The currentEpoch of the follower that the leader rejected. `zxid` is that follower's last zxid. */
  readonly currentEpoch: number;
  readonly zxid: bigint;
  /** The leader's epoch and zxid when it was elected; absent if the trace does not show them. */
  readonly own: { readonly currentEpoch: number; readonly zxid: bigint } | undefined;
}

/** Synchronization: how the leader brings one learner up to date. Logs give fewer details than simulations. */
export interface SynchronizedFact extends OfServer {
  readonly kind: "synchronized";
  readonly t: number;
  readonly leader: number;
  readonly mode: "DIFF" | "TRUNC" | "SNAP";
  readonly why: SyncReason | undefined;
  /** The learner's last zxid before synchronization. `zxid` is its last zxid afterwards. */
  readonly from: bigint | undefined;
  readonly zxid: bigint | undefined;
  /** The transactions that the learner discards. */
  readonly discarded: readonly ZxidRange[];
  /** The transactions that the learner removes from its log but keeps in its data tree; absent if there are none. */
  readonly inTree?: readonly ZxidRange[];
  readonly received: readonly ZxidRange[];
  /**
   * True if the learner has acknowledged NEWLEADER by the end of this scenario step or election. A learner does that
   * after it writes the leader's data and the new currentEpoch to disk.
   */
  readonly written: boolean;
}

/**
 * Synchronization: the servers that have written the new epoch and acknowledged NEWLEADER. A quorum of them establishes
 * the epoch.
 */
export interface AcknowledgedFact extends OfServer {
  readonly kind: "acknowledged";
  readonly epoch: number;
  /**
   * The servers that acknowledged NEWLEADER, including the leader, in sid order. Acknowledgements that came after the
   * leader started serving are not listed.
   */
  readonly sids: readonly number[];
  readonly support: Support;
  /** Whether the leader has received a quorum of acknowledgements and is serving. */
  readonly established: boolean;
}

/** Broadcast: transactions that were proposed during a scenario step, and are still uncommitted at its end. */
export interface LoggedFact extends OfServer {
  readonly kind: "logged";
  readonly t: number;
  readonly range: ZxidRange;
  /** The servers that have logged the uncommitted transactions by the end of the scenario step, in sid order. */
  readonly sids: readonly number[];
  readonly support: Support;
}

/** Fields shared by the entries that explain whether transactions survived a leader change. */
interface Settled extends OfServer {
  /** When the new leader started serving clients, in ms since the trace's first event. */
  readonly t: number;
  /** The servers that had the transactions, in sid order. */
  readonly sids: readonly number[];
  readonly voters: readonly number[];
  /** The servers that both had the transactions and voted for the leader. */
  readonly both: readonly number[];
}

/** Uncommitted transactions that the new leader has, and commits when it starts serving. */
export interface SurvivedFact extends Settled {
  readonly kind: "survived";
  readonly range: ZxidRange;
}

/** Transactions that were not known to be committed, and are lost because the new leader does not have them. */
export interface LostFact extends Settled {
  readonly kind: "lost";
  readonly range: ZxidRange;
  /** The reason why a client may have been told that these lost writes succeeded. Absent if that is impossible. */
  readonly mayBeConfirmed?: PossibleConfirmation;
}

/**
 * Committed transactions that were lost in a leader change. The cause is that the new leader, or one of its voters, has
 * a newer epoch but lacks the transactions.
 */
export interface UndoneFact extends Settled {
  readonly kind: "undone";
  readonly range: ZxidRange;
}

/**
 * Committed transactions survive a change of leader, because a quorum (`sids`) had logged them and some of those
 * servers voted for the new leader.
 */
export interface KeptFact extends Settled {
  readonly kind: "kept";
  /** All committed transactions up to this zxid survive the change of leader. */
  readonly zxid: bigint;
}

/** Committed transactions that are lost, because the new leader starts serving without them. */
export interface CommittedLostFact extends OfServer {
  readonly kind: "committed-lost";
  readonly t: number;
  readonly range: ZxidRange;
  /** The servers that lost the transactions because their disks were wiped, in sid order. */
  readonly wiped: readonly number[];
}

/**
 * A server votes with the zxid of a snapshot that a leader sent it. That zxid marks the start of an epoch and is not a
 * transaction.
 */
export interface SnapshotVoteFact extends OfServer {
  readonly kind: "snapshot-vote";
  readonly leader: number;
  readonly zxid: bigint;
}

export type ZabFact =
  | DiscoveredFact
  | RefusedFact
  | SynchronizedFact
  | AcknowledgedFact
  | LoggedFact
  | SurvivedFact
  | LostFact
  | UndoneFact
  | KeptFact
  | CommittedLostFact
  | SnapshotVoteFact;

/**
 * The final outcome of a range of transactions. Reported for ranges that a leader change affected, or that are still
 * uncommitted.
 */
export type Fate = Readonly<{
  /**
   * What became of the transactions. `survived`: uncommitted, until a new leader committed them. `lost`: not known to
   * be committed, and lost. `open`: still uncommitted. `kept`: committed, and still present after a change of leader.
   * `undone`: committed, but lost. `committed-lost`: committed, but lost because disks were replaced by empty ones.
   */
  kind: "survived" | "lost" | "undone" | "open" | "kept" | "committed-lost";
  /** The first and last zxid of the transactions. If `kind` is "kept", the first zxid is 0. */
  range: ZxidRange;
  /** The new leader that kept or lost the transactions. If `kind` is "open", this is the leader that proposed them. */
  leader: number;
  /**
   * The servers that had the transactions when the new leader was elected. If `kind` is "open", these are the servers
   * that have them now. If `kind` is "committed-lost", these are the servers whose disks were wiped.
   */
  sids: readonly number[];
  /** For lost transactions: the servers that have discarded them. `left` lists the servers that still have them. */
  dropped: readonly number[];
  left: readonly number[];
  /** Every server that ever had the transactions, in sid order. Present only if `kind` is "lost". */
  had?: readonly number[];
  /**
   * The reason why a client may have been told that the writes succeeded. Present only if `kind` is "lost" and that is
   * possible.
   */
  mayBeConfirmed?: PossibleConfirmation;
  /** The servers that keep the transactions in their data tree, although not in their log; absent if there are none. */
  inTree?: readonly number[];
  events: readonly number[];
}>;
