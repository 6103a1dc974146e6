/** The facts about how an election begins and ends. */

import type { GroupSupport, Support } from "../trace/cluster/quorum.ts";
import type { ServerState, StateReason, Vote } from "../trace/format/events.ts";
import type { MayBeInferred, OfServer, Proven } from "./facts.ts";

/** A server became LOOKING, which starts an election. */
export interface LookingFact extends OfServer, MayBeInferred {
  readonly kind: "looking";
  readonly t: number;
  readonly from: ServerState;
  readonly reason: StateReason;
  /** The leader that the server lost; null if it had none, or if the trace does not show which. */
  readonly lost: number | null;
  readonly electionEpoch: number;
  /**
   * The log's own text on why the server stopped following or leading. Present only if zk-elect does not recognize the
   * cause; `reason` is then "left".
   */
  readonly detail?: string;
}

/** The server was already LOOKING when this scenario step or election began. */
export interface StillLookingFact extends OfServer {
  readonly kind: "still-looking";
  readonly electionEpoch: number;
  /** The server's current vote. */
  readonly vote: Vote | null;
}

/** The server failed. */
export interface CrashedFact extends OfServer {
  readonly kind: "crashed";
  readonly t: number;
  /** The server's state before the crash. */
  readonly from: ServerState;
  /** Only for real logs: the server had stopped by `t`, but no line shows when. */
  readonly bound?: "latest";
}

/** The server chose a leader because it had a quorum of votes, and no better vote arrived during finalizeWait. */
export interface DecidedFact extends OfServer {
  readonly kind: "decided";
  readonly t: number;
  readonly electionEpoch: number;
  /** The voting round in which the server cast its final vote. */
  readonly round: number;
  readonly leader: number;
  readonly vote: Vote;
  /** The supporters that the server had counted when it decided. More servers may have voted the same way. */
  readonly supporters: readonly number[];
  readonly support: Support;
  /**
   * How long the server waited for a better vote before it chose its leader, in ms. The time is measured from when it
   * reached a quorum, or from the last vote that it received after that. Absent if the trace does not show the wait.
   */
  readonly waited: number | undefined;
  /**
   * The state of the server that was chosen as leader. It is normally LEADING. It can differ: for example, it is DOWN
   * if that server had already crashed.
   */
  readonly leaderState: ServerState;
}

/**
 * A LOOKING server joined an existing leader. A quorum of servers, including the leader itself, had told it who leads.
 */
export interface JoinedFact extends OfServer, MayBeInferred {
  readonly kind: "joined";
  readonly t: number;
  readonly electionEpoch: number;
  readonly leader: number;
  /** The servers that told the joining server who the leader is. */
  readonly told: readonly number[];
  /**
   * The vote that the server cast for itself before it learned that a leader already exists. Null for an observer, or
   * if the trace does not show the vote.
   */
  readonly own: Vote | null;
  /** The vote with which the leader was elected; null if the trace does not show it. */
  readonly elected: Vote | null;
  /** Whether the server's initial vote would have beaten the leader's; absent if either vote is unknown. */
  readonly wouldHaveWon: boolean | undefined;
}

/**
 * The server's wait for a notification timed out. After each timeout, the server doubles the wait, up to a maximum. It
 * normally also resends its vote.
 */
export interface WaitedFact extends OfServer {
  readonly kind: "waited";
  /** The length of each timeout that expired while the server waited for notifications, in ms. */
  readonly waits: readonly number[];
}

/** A quorum follows the leader, so its epoch is established. */
export interface EstablishedFact extends OfServer {
  readonly kind: "established";
  readonly t: number;
  readonly epoch: number;
  /** The servers that began to serve clients in this epoch during this scenario step or election. */
  readonly sids: readonly number[];
}

/** The leader committed transactions. */
export interface CommittedFact extends OfServer {
  readonly kind: "committed";
  readonly t: number;
  readonly count: number;
  readonly zxid: bigint;
  readonly sids: readonly number[];
}

/**
 * An unfinished election: some servers agree on a candidate, but are still LOOKING. This is usually because they are
 * too few for a quorum.
 */
export interface ShortFact extends Proven {
  readonly kind: "short";
  /** The LOOKING servers that hold this vote. */
  readonly sids: readonly number[];
  readonly vote: Vote;
  /**
   * The servers that are known to vote for this candidate. Each LOOKING server counts votes separately, so this list
   * comes from the server that has counted the most.
   */
  readonly supporters: readonly number[];
  readonly support: Support;
  /** For hierarchical quorums: how much weight the vote has in each group, and how much it needs. */
  readonly groups?: readonly GroupSupport[];
  /**
   * True if the servers' shared vote already has a quorum. They are then LOOKING only until the finalizeWait timeout
   * ends.
   */
  readonly pending: boolean;
  /** The longest time that one of these servers has been LOOKING, in ms. */
  readonly ms: number;
}

/** Too few voting servers are running to form a quorum. */
export interface TooFewFact extends Proven {
  readonly kind: "too-few";
  /** The voting servers that are running. */
  readonly up: readonly number[];
  readonly support: Support;
  readonly groups?: readonly GroupSupport[];
}
