import type { ActorState } from "../protocol-runner/protocol.ts";
import type { Log } from "./log.ts";

/** Why a vote was given or refused. */
export type BallotReason =
  | "granted"
  /** The vote was refused because the candidate's term is older than the voter's (Raft paper §5.1). */
  | "older-term"
  /** The vote was refused because the voter has already voted for another candidate in this term (Raft paper §5.2). */
  | "already-voted"
  /** The vote was refused because the voter's log is more up to date than the candidate's (Raft paper §5.4.1). */
  | "log-behind"
  /**
   * A pre-vote was refused (Ongaro's thesis §9.6), or a request was ignored, because the voter still has a leader. The
   * voter has heard from the leader within the minimum election timeout, or is the leader itself.
   */
  | "leader-alive";

/** The trace events of a Raft server, in addition to those shared by all protocols. */
export type RaftEvent =
  | {
      readonly type: "state";
      readonly sid: number;
      readonly from: ActorState;
      readonly to: ActorState;
      /**
       * Why the Raft server changed state. The value `leader` means that the server was asking for votes, but gave up
       * because it heard from a leader. `no-quorum` means that a leader did not hear from a majority (check quorum).
       */
      readonly reason: "start" | "restart" | "timeout" | "elected" | "leader" | "higher-term" | "no-quorum";
      readonly term: number;
    }
  /** A server requests votes for a new term. If `pre` is true, this is only a trial election (pre-vote). */
  | {
      readonly type: "candidate";
      readonly sid: number;
      readonly term: number;
      readonly pre: boolean;
      /** The reason for the candidacy: the server's election timeout, or a successful pre-vote. */
      readonly cause: "timeout" | "pre-vote";
      readonly lastLogTerm: number;
      readonly lastLogIndex: number;
    }
  /** A voter answers a candidate. The event also gives the term and index of the last log entry of both servers. */
  | {
      readonly type: "ballot";
      readonly sid: number;
      readonly candidate: number;
      /** The term for which the candidate requested the vote. */
      readonly term: number;
      readonly pre: boolean;
      readonly granted: boolean;
      readonly why: BallotReason;
      /** The voter's term when it answers. */
      readonly voterTerm: number;
      readonly lastLogTerm: number;
      readonly lastLogIndex: number;
      readonly candidateLogTerm: number;
      readonly candidateLogIndex: number;
      /**
       * The candidate that this voter chose earlier in the same Raft term. Set only if the voter now refuses because it
       * has already voted.
       */
      readonly votedFor?: number;
      /**
       * The Raft leader that the voter recently heard from. Present only if the vote was refused with the reason
       * `leader-alive`.
       */
      readonly leader?: number;
      /** Set if the voter sent no answer and kept its term. It does so with check quorum, while it has a leader. */
      readonly ignored?: true;
    }
  /** A candidate has the votes of a majority. */
  | { readonly type: "won"; readonly sid: number; readonly term: number; readonly votes: readonly number[] }
  /** A server learns of a higher term. */
  | {
      readonly type: "term";
      readonly sid: number;
      readonly term: number;
      readonly was: number;
      readonly from: number;
      /** The kind of Raft message from which the server learned of the higher term. */
      readonly by: string;
    }
  /** A server appends the entries with indexes `first` to `last` to its log. */
  | {
      readonly type: "append";
      readonly sid: number;
      /** The leader that sent the entries. It equals `sid` if the leader appends to its own log. */
      readonly leader: number;
      readonly term: number;
      readonly first: number;
      readonly last: number;
      readonly entries: Log;
      /** Set for the empty log entry that a leader appends at the start of its term (Raft paper §8). */
      readonly noop?: true;
    }
  /** A follower discards log entries that conflict with the leader's log (Raft paper §5.3). */
  | {
      readonly type: "discard";
      readonly sid: number;
      readonly leader: number;
      readonly term: number;
      readonly first: number;
      readonly last: number;
      readonly entries: Log;
    }
  /** A server advances its commit index from `was` to `index`. */
  | {
      readonly type: "commit";
      readonly sid: number;
      readonly term: number;
      readonly index: number;
      readonly was: number;
    };
