import type { StepAction } from "../../../trace/format/events.ts";
import type { BallotReason } from "../rules/events.ts";
import type { End } from "../rules/log.ts";

/** The answer that one or more voters gave to a candidate. */
export interface Answer {
  /** The voters that gave this answer. */
  readonly sids: readonly number[];
  readonly why: BallotReason;
  /** The last entry of the voter's log. */
  readonly end: End;
  readonly term: number;
  /** The last entry of the candidate's log. */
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

/** A network that is too slow for elections: its longest round trip and the election timeout range, in ms. */
export interface Slow {
  readonly roundTrip: number;
  readonly timeout: readonly [min: number, max: number];
}

export type RaftFact =
  /** `leader` won the election. `ms` is the time from the start of the step until its election timeout expired. */
  | {
      readonly kind: "leads";
      readonly leader: number;
      readonly term: number;
      readonly votes: readonly number[];
      readonly of: number;
      readonly ms: number;
      readonly end: End;
      /** True if no other candidacy preceded it in this step. */
      readonly first: boolean;
      /** The earlier candidates that were refused because their logs were behind. */
      readonly behind: readonly number[];
      /** Number of earlier terms that ended in a split vote. */
      readonly split: number;
    }
  /** `leader` won with votes that it had requested in an earlier step. */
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
   * No leader emerged. `won` counts the terms that were won but then superseded. `slow` is set if an election timeout
   * can expire within one round trip.
   */
  | {
      readonly kind: "no-winner";
      readonly terms: number;
      readonly won: number;
      readonly split: boolean;
      readonly slow: Slow | undefined;
    }
  | { readonly kind: "unknown" }
  /** The heading of a step. */
  | {
      readonly kind: "step";
      readonly number: number;
      readonly of: number;
      readonly action: StepAction;
    }
  | { readonly kind: "why-not" }
  | { readonly kind: "beside-zookeeper" }
  /** The leader went down. */
  | {
      readonly kind: "leader-gone";
      readonly leader: number;
      readonly term: number;
      /** True if no other voter is running. */
      readonly alone: boolean;
    }
  | {
      readonly kind: "candidacy";
      readonly sid: number;
      readonly term: number;
      readonly pre: boolean;
      /** True if the candidacy follows a successful pre-vote. */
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
      /** True if this is the first candidacy in the step. */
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
  /** Vote requests that were sent in an earlier step arrived in this one. */
  | {
      readonly kind: "late";
      readonly candidate: number;
      readonly pre: boolean;
      readonly first: number;
      readonly last: number;
      /** The voters that granted the last of these requests. `no` lists the refusals. */
      readonly yes: readonly number[];
      readonly no: readonly Answer[];
    }
  /** A candidate from an earlier step reached a majority in this step. */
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
      /** The step (numbered from 1) in which the entry is committed, if that is a later step. */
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
      /** Whether the entries were committed within the step in which they were written. */
      readonly committed: boolean;
      /** The step (numbered from 1) in which the entries are committed, if that is a later step. */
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
      /** The servers whose disks were wiped earlier. If present, the discarded entries may have been committed. */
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
  /** A paused leader resumed and led alongside the servers in `beside` for `ms`, until it saw the higher term. */
  | {
      readonly kind: "led-on";
      readonly sid: number;
      readonly term: number;
      readonly beside: readonly number[];
      readonly ms: number;
    }
  /** The server does not lead because it is down. The statement's label is the server's sid. */
  | { readonly kind: "down" }
  /** The server was down during the election, but is running now. */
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
  /** A note on the use of pre-vote in current implementations. */
  | { readonly kind: "pre-vote-today"; readonly preVote: boolean }
  | { readonly kind: "left-out" };

export type LateFact = Extract<RaftFact, { kind: "late" }>;
export type WonLateFact = Extract<RaftFact, { kind: "won-late" }>;
