import type { Log } from "./log.ts";

interface Common {
  /** The sender's currentTerm. In a PreVote, it is the term that the sender would start. */
  readonly term: number;
  /** Set to or from a candidate that is stuck in repeated elections. A step does not wait for such messages. */
  readonly vain?: true;
}

/** RequestVote (figure 2 of the paper), or a PreVote, which is only a trial (Ongaro's thesis §9.6). */
export interface VoteRequest extends Common {
  readonly kind: "RequestVote" | "PreVote";
  readonly lastLogTerm: number;
  readonly lastLogIndex: number;
}

export interface VoteResult extends Common {
  readonly kind: "RequestVoteResult" | "PreVoteResult";
  /** The term of the request. */
  readonly asked: number;
  readonly voteGranted: boolean;
}

/** Figure 2 of the paper. Without entries, it is a heartbeat. */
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
  /** On success, how far the follower's log matches the leader's. On failure, the prevLogIndex of the request. */
  readonly index: number;
  /** Where the leader should resend from. To save round trips, it skips back over a whole term (end of §5.3). */
  readonly retry?: number;
}

export type RaftMessage = VoteRequest | VoteResult | AppendEntries | AppendEntriesResult;
