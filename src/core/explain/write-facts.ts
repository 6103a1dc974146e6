/** The facts about transactions: which of them a change of leader keeps or loses. */

import type { Support } from "../trace/cluster/quorum.ts";
import type { ZxidRange } from "../trace/format/events.ts";
import type { PossibleConfirmation } from "../writes/initial-zxids.ts";
import type { OfServer } from "./facts.ts";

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

/** Committed transactions that were lost in a leader change, because the new leader lacked them. */
export interface UndoneFact extends Settled {
  readonly kind: "undone";
  readonly range: ZxidRange;
  /** True if the leader won against servers with a higher zxid, because it had a newer epoch. */
  readonly byEpoch?: true;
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
   * this is the leader that proposed them. If every copy was wiped and no leader followed, this is the last leader.
   */
  leader: number;
  /**
   * The servers that had this range of transactions when the new leader was elected.
   *
   * If `kind` is "open", these are the servers that have the range now. If `kind` is "committed-lost", these are the
   * servers whose disks were wiped.
   */
  sids: readonly number[];
  /** The servers that have already discarded their copy of a lost range of transactions. */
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
   * Set if the given epochs and zxids let a server win that lacks the lost writes, although a quorum had them. A real
   * ensemble reaches such a state only through a bug.
   */
  isOddStart?: true;
  /**
   * The servers that removed the transactions from their log, but still have them in memory. Absent if there are none.
   */
  inTree?: readonly number[];
  /** If `kind` is "undone": true if the leader won against servers with a higher zxid, because it had a newer epoch. */
  byEpoch?: true;
  /**
   * If `kind` is "open" although a quorum has the transactions: whether their acknowledgements are still on their way to
   * the leader, or something has kept them from it.
   */
  acks?: "on-their-way" | "missing";
  events: readonly number[];
}>;
