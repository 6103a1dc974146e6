/** Types for the explanation entries ("facts") about Zab's discovery, synchronization and broadcast phases. */

import type { Support } from "../../trace/cluster/count-votes-toward-quorum.ts";
import type { SyncReason, ZxidRange } from "../../trace/format/events.ts";
import type { PossibleConfirmation } from "../rounds/initial-zxids-and-epochs.ts";
import type { OfServer } from "./references-to-trace-lines.ts";

/**
 * Discovery: the leader collects the acceptedEpochs of a quorum, and proposes the highest plus one as the new epoch.
 */
export interface DiscoveredFact extends OfServer {
  readonly kind: "discovered";
  readonly t: number;
  readonly epoch: number;
  /** The acceptedEpoch of each server in the first quorum that answered the leader. Includes the leader's own. */
  readonly heard: readonly { readonly sid: number; readonly epoch: number }[];
  /** The servers that reported the highest acceptedEpoch to the leader. */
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
  /** The currentEpoch of the follower that the leader rejected. */
  readonly currentEpoch: number;
  /** The last zxid of the follower that the leader rejected. */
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
  /** The learner's last zxid before it synchronized with the leader. */
  readonly from: bigint | undefined;
  /** The learner's last zxid after it synchronized with the leader. */
  readonly zxid: bigint | undefined;
  /** The transactions that the learner discards. */
  readonly discarded: readonly ZxidRange[];
  /** The transactions that the learner removes from its log but keeps in its data tree; absent if there are none. */
  readonly inTree?: readonly ZxidRange[];
  readonly received: readonly ZxidRange[];
  /** True if the learner has saved the leader's data and the new currentEpoch, and has acknowledged NEWLEADER. */
  readonly written: boolean;
}

/**
 * Synchronization: the servers that have written the new epoch and acknowledged NEWLEADER. A quorum of them establishes
 * the epoch.
 */
export interface AcknowledgedFact extends OfServer {
  readonly kind: "acknowledged";
  readonly epoch: number;
  /** The servers that acknowledged NEWLEADER before the leader started serving, in sid order. Includes the leader. */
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

/** Common fields of the explanation entries that say whether transactions survived a leader change. */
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

/** Transactions that are lost because the new leader does not have them. The trace shows no commit for them. */
export interface LostFact extends Settled {
  readonly kind: "lost";
  readonly range: ZxidRange;
  /**
   * Why these lost writes may have been committed before the trace began, such as "quorum" if a quorum had them.
   * Otherwise absent.
   */
  readonly mayBeConfirmed?: PossibleConfirmation;
}

/**
 * Committed transactions that were lost in a leader change. The new leader lacked them, but won because it had a newer
 * epoch.
 */
export interface UndoneFact extends Settled {
  readonly kind: "undone";
  readonly range: ZxidRange;
}

/**
 * Committed transactions survive a leader change. A quorum (`sids`) had logged them, and at least one of those servers
 * voted for the new leader.
 */
export interface KeptFact extends Settled {
  readonly kind: "kept";
  /** All committed transactions up to this zxid survive the change of leader. */
  readonly zxid: bigint;
}

/** Committed transactions that are lost, because the disks that held them were wiped. */
export interface CommittedLostFact extends OfServer {
  readonly kind: "committed-lost";
  readonly t: number;
  readonly range: ZxidRange;
  /** The servers that lost the transactions because their disks were wiped, in sid order. */
  readonly wiped: readonly number[];
}

/**
 * A server's vote has a zxid such as `0x200000000`, which is the start of an epoch and not a transaction. The server
 * got this zxid when a leader sent it a snapshot.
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

/** The final outcome of transactions that are still uncommitted, or that a leader change affected. */
export type Fate = Readonly<{
  /**
   * What happened to the transactions:
   * `survived`: uncommitted, until a new leader committed them.
   * `lost`: lost, and not known to be committed.
   * `open`: still uncommitted.
   * `kept`: committed, and still present after a leader change.
   * `undone`: committed, but lost in a leader change.
   * `committed-lost`: committed, but lost because disks were wiped.
   */
  kind: "survived" | "lost" | "undone" | "open" | "kept" | "committed-lost";
  /** The zxids of the first and the last transaction. For transactions of kind "kept", the range starts at zxid 0. */
  range: ZxidRange;
  /**
   * The sid of the new leader that kept or lost the transactions. For transactions that are still uncommitted (kind
   * "open"), it is the leader that proposed them.
   */
  leader: number;
  /**
   * The servers that had the transactions when the new leader was elected. There are two exceptions, by `kind`:
   * `open`: the servers that have the transactions now.
   * `committed-lost`: the servers whose disks were wiped.
   */
  sids: readonly number[];
  /** If the transactions are lost: the servers that have already discarded them. */
  dropped: readonly number[];
  /** If the transactions are lost: the servers that still have them. */
  left: readonly number[];
  /** Every server that ever had the transactions, in sid order. Present only if `kind` is "lost". */
  had?: readonly number[];
  /**
   * Why the lost writes may have been committed before the trace began, such as "quorum" if a quorum had them.
   * Otherwise absent.
   */
  mayBeConfirmed?: PossibleConfirmation;
  /** The servers that removed the transactions from their log but keep them in their data tree; absent if none. */
  inTree?: readonly number[];
  events: readonly number[];
}>;
