import type { StepAction } from "../../../trace/format/events.ts";
import type { BallotReason } from "../algorithm/events.ts";
import type { End } from "../algorithm/log.ts";

/** The answer that one or more voters gave to a candidate. */
export interface Answer {
  /** The voters that gave this answer. */
  readonly sids: readonly number[];
  readonly why: BallotReason;
  /** The term and index of the last entry in the voter's log. */
  readonly end: End;
  readonly term: number;
  /** The term and index of the last entry in the candidate's log. */
  readonly candidate: End;
  readonly votedFor: number | undefined;
  readonly leader: number | undefined;
}

/** A range of log entries: the first and last index, and the term of the first entry. */
export interface Entries {
  readonly first: number;
  readonly last: number;
  readonly term: number;
}

/**
 * The timings that show that a network is too slow for a Raft election, in ms.
 * `roundTrip`: the longest time that a request and its reply can take.
 * `timeout`: the shortest and the longest election timeout.
 */
export interface Slow {
  readonly roundTrip: number;
  readonly timeout: readonly [min: number, max: number];
}

export type RaftFact =
  /** Server `leader` won the election. Its election timeout expired `ms` milliseconds after the scenario step began. */
  | {
      readonly kind: "leads";
      readonly leader: number;
      readonly term: number;
      readonly votes: readonly number[];
      readonly of: number;
      readonly ms: number;
      readonly end: End;
      /** True if the winner was the first server to become a Raft candidate in this scenario step. */
      readonly first: boolean;
      /**
       * The servers that asked for votes before the winner did, but were refused because their logs were out of date.
       */
      readonly behind: readonly number[];
      /** Number of earlier terms in which several candidates split the votes, so that none of them won. */
      readonly split: number;
    }
  /** Server `leader` won with votes that it had requested in an earlier scenario step. */
  | {
      readonly kind: "leads-late";
      readonly leader: number;
      readonly term: number;
      readonly votes: readonly number[];
      readonly of: number;
      readonly end: End;
    }
  | { readonly kind: "still-leads"; readonly leader: number; readonly term: number }
  | {
      readonly kind: "too-few";
      readonly up: number;
      readonly of: number;
      readonly need: number;
      readonly terms: number;
    }
  | {
      readonly kind: "cut-off";
      readonly leader: number;
      readonly term: number;
      readonly need: number;
      readonly of: number;
    }
  /**
   * The Raft simulation ended without a leader. `won` counts the elections in the last scenario step whose winner
   * stepped down again.
   */
  | {
      readonly kind: "no-winner";
      readonly terms: number;
      readonly won: number;
      readonly split: boolean;
      readonly slow: Slow | undefined;
    }
  | { readonly kind: "unknown" }
  /** The heading of the explanation's section about one scenario step. */
  | {
      readonly kind: "step";
      readonly number: number;
      readonly of: number;
      readonly action: StepAction;
    }
  | { readonly kind: "why-not" }
  | { readonly kind: "beside-zookeeper" }
  /** A statement in Raft's explanation: the leader of `term` went down. */
  | {
      readonly kind: "leader-gone";
      readonly leader: number;
      readonly term: number;
      /** True if no voting server is running any more, now that the Raft leader is down. */
      readonly alone: boolean;
    }
  | {
      readonly kind: "candidacy";
      readonly sid: number;
      readonly term: number;
      readonly pre: boolean;
      /** True if the server won a pre-vote (a trial election) before it became a candidate. */
      readonly encouraged: boolean;
      readonly ms: number;
      readonly end: End;
      readonly yes: readonly number[];
      readonly no: readonly Answer[];
      readonly silent: readonly number[];
      readonly votes: number;
      readonly need: number;
      readonly of: number;
      readonly won: boolean;
      /** True if this is the first candidacy in the scenario step. */
      readonly first: boolean;
      /** The other candidates in the same term. */
      readonly rivals: readonly number[];
    }
  | {
      readonly kind: "likewise";
      readonly pre: boolean;
      readonly first: number;
      readonly last: number;
      readonly candidates: readonly number[];
      readonly unanswered: boolean;
      readonly need: number;
    }
  /** A candidate's vote requests were delayed: they arrived in a later scenario step. */
  | {
      readonly kind: "late";
      readonly candidate: number;
      readonly pre: boolean;
      readonly first: number;
      readonly last: number;
      /** The voters that granted the candidate's latest request. `no` lists the voters that refused it. */
      readonly yes: readonly number[];
      readonly no: readonly Answer[];
    }
  /** A candidate won with delayed votes, which it had requested in an earlier scenario step. */
  | {
      readonly kind: "won-late";
      readonly sid: number;
      readonly term: number;
      readonly votes: readonly number[];
      readonly of: number;
    }
  | {
      readonly kind: "steps-down";
      readonly sid: number;
      readonly was: number;
      readonly term: number;
      readonly from: number;
    }
  | {
      readonly kind: "no-op";
      readonly leader: number;
      readonly term: number;
      readonly index: number;
      readonly commits: number | undefined;
      /**
       * The scenario step (counted from 1) in which a new Raft leader commits its first, empty log entry. Set only if
       * the commit happens in a later step than the election.
       */
      readonly later?: number;
      readonly on: readonly number[];
      readonly of: number;
    }
  | {
      readonly kind: "written";
      readonly leader: number;
      readonly term: number;
      readonly entries: Entries;
      readonly on: readonly number[];
      readonly of: number;
      readonly need: number;
      /** Whether the entries were written and committed in the same scenario step. */
      readonly committed: boolean;
      /**
       * The scenario step (counted from 1) that commits these Raft log entries. Set only if the commit happens in a
       * later step than the write.
       */
      readonly later?: number;
    }
  /** Clients wrote while there was no leader to accept the write. */
  | { readonly kind: "not-written" }
  | { readonly kind: "caught-up"; readonly sids: readonly number[]; readonly last: End }
  | {
      readonly kind: "discards";
      readonly sids: readonly number[];
      readonly entries: Entries;
      readonly leader: number;
      /** The servers whose disks were wiped earlier. After a wipe, even committed entries can be lost. */
      readonly wiped?: readonly number[];
    }
  | { readonly kind: "quiet"; readonly leader: number | undefined; readonly term: number }
  | {
      readonly kind: "two-leaders";
      readonly old: number;
      readonly oldTerm: number;
      readonly leader: number;
      readonly term: number;
    }
  /**
   * A Raft leader was replaced while paused, and still acted as leader for `ms` milliseconds after resuming. `beside`
   * lists the other leaders.
   */
  | {
      readonly kind: "led-on";
      readonly sid: number;
      readonly term: number;
      readonly beside: readonly number[];
      readonly ms: number;
    }
  /** The server is not the Raft leader because it is down. */
  | { readonly kind: "down" }
  /**
   * A reason why a server is not the Raft leader: it was down when `leader` was elected, although it is running now.
   */
  | { readonly kind: "not-up"; readonly leader: number }
  | { readonly kind: "heard-another"; readonly leader: number; readonly other: number }
  | { readonly kind: "out-of-reach"; readonly leader: number }
  | { readonly kind: "deposed"; readonly term: number; readonly now: number }
  | { readonly kind: "observer" }
  | {
      readonly kind: "log-behind";
      readonly end: End;
      readonly newer: readonly number[];
      readonly newest: End;
      readonly need: number;
    }
  | { readonly kind: "too-late"; readonly leader: number; readonly asked: boolean }
  | { readonly kind: "stale"; readonly term: number; readonly now: number }
  | { readonly kind: "no-majority"; readonly need: number }
  | { readonly kind: "follows"; readonly leader: number }
  | { readonly kind: "contrast" }
  | { readonly kind: "contrast-none" }
  /** A closing note on how current Raft implementations use pre-vote. */
  | { readonly kind: "pre-vote-today"; readonly preVote: boolean }
  | { readonly kind: "left-out" };

export type LateFact = Extract<RaftFact, { kind: "late" }>;
export type WonLateFact = Extract<RaftFact, { kind: "won-late" }>;
