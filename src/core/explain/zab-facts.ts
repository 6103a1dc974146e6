/** The facts about what follows the vote: a new leader agrees on an epoch with its followers, and sends them its data. */

import type { Support } from "../trace/cluster/quorum.ts";
import type { SyncReason, ZxidRange } from "../trace/format/events.ts";
import type { OfServer } from "./facts.ts";
import type {
  CommittedLostFact,
  KeptFact,
  LoggedFact,
  LostFact,
  SnapshotVoteFact,
  SurvivedFact,
  UndoneFact,
} from "./write-facts.ts";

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
  /** The `discarded` transactions that the leader has not committed yet, and sends again at once. Absent if there are none. */
  readonly resent?: readonly ZxidRange[];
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
