import type { History, Snapshot } from "./transaction-history.ts";
import type { TransactionLog } from "./transaction-log.ts";

/**
 * Why a leader chose DIFF, TRUNC or SNAP to synchronize a learner:
 * - `same` (DIFF): the learner is up to date.
 * - `behind` (DIFF): the learner lacks some transactions.
 * - `new-epoch` (DIFF): the learner's zxid only marks the start of an epoch, such as 2:0.
 * - `ahead` (TRUNC): the learner has transactions after the leader's last committed one.
 * - `diverged` (TRUNC): each of them has transactions that the other lacks.
 * - `other-epoch` (SNAP): like `diverged`, but the leader's log continues in another epoch.
 * - `too-far` (SNAP): the leader's available log does not reach back to the learner's zxid.
 * - `unknown` (SNAP): the learner is at the start of an epoch that is newer than the leader's last commit.
 */
export type SyncReason = "same" | "behind" | "new-epoch" | "ahead" | "diverged" | "other-epoch" | "too-far" | "unknown";

/** A packet between a leader and a learner. The names are those in Leader.java. */
export type Packet =
  /** A learner's first packet to its leader. An observer's OBSERVERINFO is the same packet with `votes: false`. */
  | { readonly kind: "FOLLOWERINFO"; readonly acceptedEpoch: number; readonly votes: boolean }
  | { readonly kind: "LEADERINFO"; readonly epoch: number }
  /**
   * A learner accepts the leader's new epoch. If it had already accepted that epoch earlier, it sends null as
   * `currentEpoch`. The leader then does not count this reply towards its quorum.
   */
  | { readonly kind: "ACKEPOCH"; readonly currentEpoch: number | null; readonly zxid: bigint }
  /**
   * The leader brings a learner up to date with the committed transactions in `log`. On TRUNC, the learner first drops
   * everything after `zxid`.
   */
  | { readonly kind: "DIFF" | "TRUNC"; readonly zxid: bigint; readonly log: TransactionLog; readonly why: SyncReason }
  | ({ readonly kind: "SNAP"; readonly why: SyncReason } & Snapshot)
  /**
   * The leader sends new transactions: PROPOSAL to a follower, INFORM (already committed) to an observer. Transactions
   * proposed at the same time share one packet.
   */
  | { readonly kind: "PROPOSAL" | "INFORM"; readonly log: TransactionLog }
  /** Commits all proposals up to `zxid`. */
  | { readonly kind: "COMMIT"; readonly zxid: bigint }
  | { readonly kind: "NEWLEADER"; readonly epoch: number }
  /**
   * A follower confirms that it has logged all proposals up to `zxid`. The same packet also answers the leader's
   * NEWLEADER packet. In that case, `zxid` is the start of the new epoch, such as 2:0.
   */
  | { readonly kind: "ACK"; readonly zxid: bigint }
  | { readonly kind: "UPTODATE" };

/**
 * A step that a server completes between the election and serving clients. "acknowledged" means its ACK for NEWLEADER.
 */
export type SyncMilestone = "epoch-accepted" | "transactions-written" | "epoch-written" | "acknowledged";

/** Something that a leader or learner asks the simulator to do, such as sending a packet or reporting an event. */
export type ZabEffect =
  | { readonly kind: "send"; readonly to: number; readonly packet: Packet }
  /** The leader closes the connection of a learner that is ahead of it. */
  | { readonly kind: "refuse"; readonly from: number; readonly currentEpoch: number; readonly zxid: bigint }
  /** The server must start a new election. */
  | { readonly kind: "leave"; readonly reason: "leader-behind" | "zxid-rollover" }
  /**
   * The server writes its acceptedEpoch or currentEpoch file. When a leader chooses a new epoch, `heard` lists the
   * acceptedEpoch values that it considered.
   */
  | {
      readonly kind: "epoch";
      readonly file: "acceptedEpoch" | "currentEpoch";
      readonly epoch: number;
      readonly was: number;
      readonly heard?: readonly { readonly sid: number; readonly epoch: number }[];
    }
  /**
   * The server has completed one step between the election and serving clients, such as writing its new epoch. The
   * simulator can crash the server here, if the scenario asks for that.
   */
  | { readonly kind: "reached"; readonly moment: SyncMilestone; readonly history: History }
  /** A quorum has accepted the leader's epoch, so the leader starts synchronizing. */
  | { readonly kind: "synchronizes"; readonly epoch: number }
  /** A learner received DIFF, TRUNC or SNAP. The fields list the transactions that it drops and receives. */
  | {
      readonly kind: "synchronized";
      readonly epoch: number;
      readonly mode: "DIFF" | "TRUNC" | "SNAP";
      readonly why: SyncReason;
      readonly from: bigint;
      readonly zxid: bigint;
      readonly discarded: TransactionLog;
      /**
       * Transactions that the learner has in memory (its data tree), but not in its transaction log. A TRUNC can leave
       * them behind, or they can arrive in the leader's snapshot.
       */
      readonly inTree: TransactionLog;
      readonly received: TransactionLog;
    }
  /** The server starts serving in `epoch`, which becomes its vote's peerEpoch (QuorumPeer.updateElectionVote). */
  | { readonly kind: "serves"; readonly epoch: number }
  | { readonly kind: "proposed"; readonly count: number; readonly zxid: bigint }
  | { readonly kind: "logged"; readonly count: number; readonly zxid: bigint }
  /** The leader committed `count` transactions, up to `zxid`. `servers` are the voters that had acknowledged them. */
  | { readonly kind: "committed"; readonly count: number; readonly zxid: bigint; readonly servers: readonly number[] };

export interface StepResult<S> {
  readonly state: S;
  readonly effects: readonly ZabEffect[];
}
