import type { Log } from "./log.ts";

interface Common {
  /** The sender's currentTerm. In a PreVote, it is the term that the sender would start. */
  readonly term: number;
  /**
   * Marks a message to or from a Raft candidate that is stuck in repeated elections. Such messages may never stop, so
   * the simulation does not wait for them.
   */
  readonly vain?: true;
}

/**
 * A request for a vote: RequestVote (figure 2 of the Raft paper), or a PreVote, which is only a trial (Ongaro's thesis
 * §9.6).
 */
export interface VoteRequest extends Common {
  readonly kind: "RequestVote" | "PreVote";
  readonly lastLogTerm: number;
  readonly lastLogIndex: number;
}

export interface VoteResult extends Common {
  readonly kind: "RequestVoteResult" | "PreVoteResult";
  /** The Raft term of the vote request that this message answers. */
  readonly asked: number;
  readonly voteGranted: boolean;
}

/** The AppendEntries RPC (figure 2 of the Raft paper). Without entries, it is a heartbeat. */
export interface AppendEntries extends Common {
  readonly kind: "AppendEntries";
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: Log;
  readonly leaderCommit: number;
}

export interface AppendEntriesResult extends Common {
  readonly kind: "AppendEntriesResult";
  readonly success: boolean;
  /**
   * On success, the index up to which the follower confirms that its log matches the leader's. On failure, the
   * prevLogIndex of the rejected request.
   */
  readonly index: number;
  /**
   * The index from which the leader should resend entries, if the follower's log does not match. To save round trips,
   * it skips back over a whole term (Raft paper, end of §5.3).
   */
  readonly retry?: number;
}

export type RaftMessage = VoteRequest | VoteResult | AppendEntries | AppendEntriesResult;
