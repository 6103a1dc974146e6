/** The facts of what happens after the vote, by their kind: discovery, synchronization, broadcast, and what they come to. */

import type { Support } from "../../trace/cluster/quorum.ts";
import type { SyncReason, ZxidRange } from "../../trace/format/events.ts";
import type { PossibleConfirmation } from "../rounds/initial-history.ts";
import type { OfServer } from "./evidence.ts";

/** Discovery: a leader proposes the epoch after the highest that a quorum has accepted. */
export interface DiscoveredFact extends OfServer {
  readonly kind: "discovered";
  readonly t: number;
  readonly epoch: number;
  /** Whose acceptedEpoch it heard until it had a quorum, its own among them. */
  readonly heard: readonly { readonly sid: number; readonly epoch: number }[];
  /** Those of them that had accepted the highest epoch. */
  readonly highest: readonly number[];
  /** Who else has accepted the new epoch by the end of this part, in sid order. */
  readonly accepted: readonly number[];
  /** Whether a quorum's answers have reached the leader by then. */
  readonly answered: boolean;
}

/** Discovery: a leader turns a follower away that is ahead of it. */
export interface RefusedFact extends OfServer {
  readonly kind: "refused";
  readonly t: number;
  readonly from: number;
  /** Of the follower. */
  readonly currentEpoch: number;
  readonly zxid: bigint;
  /** Of the leader, as it was elected; undefined where the trace does not show that. */
  readonly own: { readonly currentEpoch: number; readonly zxid: bigint } | undefined;
}

/** Synchronization: how a leader brings one learner up to date. Logs say less of it than simulations do. */
export interface SynchronizedFact extends OfServer {
  readonly kind: "synchronized";
  readonly t: number;
  readonly leader: number;
  readonly mode: "DIFF" | "TRUNC" | "SNAP";
  readonly why: SyncReason | undefined;
  /** Its last zxid before and after. */
  readonly from: bigint | undefined;
  readonly zxid: bigint | undefined;
  /** What it had that is dropped, and what it gets. */
  readonly discarded: readonly ZxidRange[];
  /** What it cuts off its log, and keeps in its tree; absent where there is none. */
  readonly inTree?: readonly ZxidRange[];
  readonly received: readonly ZxidRange[];
  /** Whether it has written that and its currentEpoch by the end of this part, and so acknowledged NEWLEADER. */
  readonly written: boolean;
}

/** Synchronization: who has written the new epoch and acknowledged NEWLEADER; a quorum establishes it. */
export interface AcknowledgedFact extends OfServer {
  readonly kind: "acknowledged";
  readonly epoch: number;
  /** In sid order, the leader among them: until it began to serve, or else by the end of this part. */
  readonly sids: readonly number[];
  readonly support: Support;
  /** Whether the leader has heard so from a quorum by then, and serves. */
  readonly established: boolean;
}

/** Broadcast: transactions that were proposed in this part, and are not committed at its end. */
export interface LoggedFact extends OfServer {
  readonly kind: "logged";
  readonly t: number;
  readonly range: ZxidRange;
  /** Who has them then, in sid order. */
  readonly sids: readonly number[];
  readonly support: Support;
}

/** What an election comes to for transactions: who had them when the leader decided, and who elected it. */
interface Settled extends OfServer {
  /** When the leader began to serve. */
  readonly t: number;
  /** In sid order. */
  readonly sids: readonly number[];
  readonly voters: readonly number[];
  /** Who is in both. */
  readonly both: readonly number[];
}

/** Not committed before; a new leader has them, and commits them as it begins to serve. */
export interface SurvivedFact extends Settled {
  readonly kind: "survived";
  readonly range: ZxidRange;
}

/** Not known to be committed, and never to be: a new leader begins to serve without them. */
export interface LostFact extends Settled {
  readonly kind: "lost";
  readonly range: ZxidRange;
  /** Why clients may have been told that they succeeded; absent where none was. */
  readonly mayBeConfirmed?: PossibleConfirmation;
}

/** Committed, and lost all the same: a new leader, or who elected it, claims a newer epoch than it has the history of. */
export interface UndoneFact extends Settled {
  readonly kind: "undone";
  readonly range: ZxidRange;
}

/** What was committed is kept: a quorum has logged it (`sids`), and some of that have elected the new leader. */
export interface KeptFact extends Settled {
  readonly kind: "kept";
  /** Everything up to this zxid. */
  readonly zxid: bigint;
}

/** What was committed is lost: the new leader begins to serve without it. */
export interface CommittedLostFact extends OfServer {
  readonly kind: "committed-lost";
  readonly t: number;
  readonly range: ZxidRange;
  /** Who had it on a disk that was replaced by an empty one, in sid order. */
  readonly wiped: readonly number[];
}

/** A server votes with the zxid of a snapshot that a leader sent it, taken when the epoch began: no transaction. */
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

/** What became of transactions in the end, where that is not simply that they were committed. */
export type Fate = Readonly<{
  /**
   * `kept`: committed, and leaders changed since; `undone`: committed, and lost all the same; `committed-lost`: the same, since
   * disks were replaced by empty ones.
   */
  kind: "survived" | "lost" | "undone" | "open" | "kept" | "committed-lost";
  /** Their zxids; of those kept, all up to the second. */
  range: ZxidRange;
  /** The leader that began to serve with them, or without; of those open, who proposed them. */
  leader: number;
  /** Who had them when it was elected; of those open, who has them; of what was committed and lost, whose disk was wiped. */
  sids: readonly number[];
  /** Who has dropped them since, and who has them still, of those lost. */
  dropped: readonly number[];
  left: readonly number[];
  /** Of those lost: everybody who ever had them, in sid order. */
  had?: readonly number[];
  /** Of those lost: why clients may have been told that they succeeded; absent where none was. */
  mayBeConfirmed?: PossibleConfirmation;
  /** Who has them in its tree for good, though not in its log any more; absent where nobody does. */
  inTree?: readonly number[];
  events: readonly number[];
}>;
