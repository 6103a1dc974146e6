/**
 * The types of the facts about the phases after an election (discovery, synchronization and broadcast) and their effect
 * on writes.
 */

import type { Support } from "../../trace/cluster/quorum.ts";
import type { SyncReason, ZxidRange } from "../../trace/format/events.ts";
import type { PossibleConfirmation } from "../rounds/initial-history.ts";
import type { OfServer } from "./evidence.ts";

/** Discovery: the leader proposes a new epoch, one higher than the highest that a quorum has accepted. */
export interface DiscoveredFact extends OfServer {
  readonly kind: "discovered";
  readonly t: number;
  readonly epoch: number;
  /** The acceptedEpoch of each server that the leader heard from until it had a quorum, including its own. */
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
   * Whether the learner has written the leader's data and its own currentEpoch, and so acknowledged NEWLEADER, by the
   * end of this scenario step or election.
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
   * The servers that acknowledged NEWLEADER before the leader started serving, or so far if it has not started. In sid
   * order, including the leader.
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

/**
 * The fields that describe why transactions survived a change of leader or not: which servers had them, and which
 * servers elected the new leader.
 */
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
  /** Why clients may have been told that these lost writes succeeded; absent if no client can have been told so. */
  readonly mayBeConfirmed?: PossibleConfirmation;
}

/**
 * Committed transactions that are lost, because the new leader or one of its voters claims a newer epoch than its
 * history covers.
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
  /** The servers that had the transactions on a disk that was replaced by an empty one, in sid order. */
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

/** What finally became of a range of transactions that a change of leader affected, or that is still uncommitted. */
export type Fate = Readonly<{
  /**
   * What became of the transactions. `survived`: uncommitted, until a new leader committed them. `lost`: not known to
   * be committed, and lost. `open`: still uncommitted. `kept`: committed, and still present after a change of leader.
   * `undone`: committed, but lost. `committed-lost`: committed, but lost because disks were replaced by empty ones.
   */
  kind: "survived" | "lost" | "undone" | "open" | "kept" | "committed-lost";
  /**
   * The first and last zxid of the transactions. If `kind` is "kept", the range starts at 0 and covers all up to the
   * last.
   */
  range: ZxidRange;
  /**
   * The new leader that started serving with or without the transactions. If they are still uncommitted, the leader
   * that proposed them.
   */
  leader: number;
  /**
   * The servers that had the transactions when the new leader was elected. If `kind` is "open", the servers that have
   * them now. If it is "committed-lost", the servers whose disks were wiped.
   */
  sids: readonly number[];
  /** For lost transactions: the servers that have discarded them. `left` lists the servers that still have them. */
  dropped: readonly number[];
  left: readonly number[];
  /**
   * If the transactions were lost before being committed (`kind` is "lost"): every server that ever had them, in sid
   * order.
   */
  had?: readonly number[];
  /**
   * If `kind` is "lost": why clients may have been told that the writes succeeded; absent if no client can have been
   * told so.
   */
  mayBeConfirmed?: PossibleConfirmation;
  /** The servers that keep the transactions in their data tree, although not in their log; absent if there are none. */
  inTree?: readonly number[];
  events: readonly number[];
}>;
