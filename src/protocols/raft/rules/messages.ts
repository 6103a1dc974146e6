import type { Log } from "./log.ts";

/** The fields shared by all messages. */
interface Common {
  /** The sender's currentTerm. In a PreVote, it is the term that the sender would start. */
  readonly term: number;
  /** Set if the sender keeps retrying without progress. The message and its replies then count as redundant. */
  readonly vain?: true;
}

/** The RequestVote RPC (figure 2), or the non-binding PreVote that precedes it (thesis §9.6). */
export interface VoteRequest extends Common {
  readonly kind: "RequestVote" | "PreVote";
  readonly lastLogTerm: number;
  readonly lastLogIndex: number;
}

export interface VoteResult extends Common {
  readonly kind: "RequestVoteResult" | "PreVoteResult";
  /** The term of the request that is being answered. */
  readonly asked: number;
  readonly voteGranted: boolean;
}

/** The AppendEntries RPC (figure 2). Without entries, it is a heartbeat. */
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
  /** The index up to which the log now matches the leader's. On failure, it is the request's prevLogIndex. */
  readonly index: number;
  /** On failure, the index that the leader should try next. This skips a whole conflicting term (end of §5.3). */
  readonly retry?: number;
}

export type RaftMessage = VoteRequest | VoteResult | AppendEntries | AppendEntriesResult;
