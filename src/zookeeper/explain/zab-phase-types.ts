import type { Support } from "../../trace/cluster/quorum.ts";
import type { SyncReason, ZxidRange } from "../../trace/format/events.ts";
import type { PossibleConfirmation } from "../rounds/initial-zxids.ts";
import type { OfServer } from "./line-references.ts";

/**
 * Discovery: the leader collects the acceptedEpochs of a quorum, and proposes the highest plus one as the new epoch.
 */
export interface DiscoveredFact extends OfServer {
  readonly kind: "discovered";
  readonly t: number;
  readonly epoch: number;
  /**
   * The acceptedEpochs from which the new leader computed its epoch. It collects one per server, including its own,
   * until it has a quorum.
   */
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
  /** A leader rejects a follower that has newer data than the leader. This is that follower's currentEpoch. */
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
  /**
   * Transactions that the follower or observer has in memory after synchronizing, although they are not in its
   * transaction log. Absent if there are none.
   */
  readonly inTree?: readonly ZxidRange[];
  readonly received: readonly ZxidRange[];
  /** True if the learner has saved the leader's data and the new currentEpoch, and has acknowledged NEWLEADER. */
  readonly written: boolean;
}

/**
 * Lists the servers that have finished synchronizing with a new leader. Each has saved the new epoch and acknowledged
 * the leader's NEWLEADER packet. The leader starts serving clients once these servers form a quorum.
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

/** A leader proposed transactions during a scenario step, but had not committed them by the end of that step. */
export interface LoggedFact extends OfServer {
  readonly kind: "logged";
  readonly t: number;
  readonly range: ZxidRange;
  /**
   * The servers that have written the leader's proposal to their transaction log by the end of the scenario step, in
   * sid order.
   */
  readonly sids: readonly number[];
  readonly support: Support;
}

/** A change of leader can keep or lose transactions. The records for both outcomes share these fields. */
interface Settled extends OfServer {
  /** When the new leader started serving clients, in ms since the trace's first event. */
  readonly t: number;
  /** The servers that had logged a range of transactions before the leader changed, in sid order. */
  readonly sids: readonly number[];
  readonly voters: readonly number[];
  /**
   * The overlap of `sids` and `voters`: servers that had logged a range of transactions and also voted for the new
   * leader.
   */
  readonly both: readonly number[];
}

/** Uncommitted transactions that the new leader has, and commits when it starts serving. */
export interface SurvivedFact extends Settled {
  readonly kind: "survived";
  readonly range: ZxidRange;
}

/**
 * Transactions that are lost because the new leader does not have them. As far as the trace shows, they were never
 * committed.
 */
export interface LostFact extends Settled {
  readonly kind: "lost";
  readonly range: ZxidRange;
  /**
   * Lost writes may have been committed before the trace began. This names the evidence for that: for example, "quorum"
   * means that a quorum of servers had them. Absent if there is no such evidence.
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

/**
 * The status of a range of transactions at the end of a trace, such as lost in a leader change or still uncommitted.
 */
export type Fate = Readonly<{
  /**
   * What happened to a range of transactions.
   *
   * If they were not known to be committed:
   * - `survived`: a new leader had them and committed them.
   * - `lost`: a new leader started without them.
   * - `open`: they are still waiting to be committed.
   *
   * If they were committed:
   * - `kept`: a new leader still has them.
   * - `undone`: a server without them won the election, so they are gone.
   * - `committed-lost`: they are gone because disks were wiped.
   */
  kind: "survived" | "lost" | "undone" | "open" | "kept" | "committed-lost";
  /**
   * The zxids of the first and the last transaction. If `kind` is "kept", the range covers all committed transactions
   * and starts at zxid 0.
   */
  range: ZxidRange;
  /**
   * The sid of the new leader that kept or lost the transactions. If they are still uncommitted (`kind` is "open"),
   * this is the leader that proposed them.
   */
  leader: number;
  /**
   * The servers that had this range of transactions when the new leader was elected.
   *
   * If `kind` is "open", these are the servers that have the range now. If `kind` is "committed-lost", these are the
   * servers whose disks were wiped.
   */
  sids: readonly number[];
  /**
   * The servers that have already discarded their copy of a lost range of transactions. Empty unless `kind` is "lost"
   * or "undone".
   */
  dropped: readonly number[];
  /** If the transactions are lost: the servers that still have them. */
  left: readonly number[];
  /** Every server that ever had the transactions, in sid order. Present only if `kind` is "lost". */
  had?: readonly number[];
  /**
   * Lost writes may have been committed before the trace began. This names the evidence for that: for example, "quorum"
   * means that a quorum of servers had them. Absent if there is no such evidence.
   */
  mayBeConfirmed?: PossibleConfirmation;
  /**
   * The servers that removed the transactions from their log, but still have them in memory. Absent if there are none.
   */
  inTree?: readonly number[];
  events: readonly number[];
}>;
