import type { StepAction } from "../../../trace/format/events.ts";
import type { BallotReason } from "../algorithm/events.ts";
import type { End } from "../algorithm/log.ts";

/** The answer that one or more voters gave to a candidate. */
export interface Answer {
  /** The sids of the voters that gave this same answer to the candidate. */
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

/** A network that is too slow for elections: its longest round trip and the election timeout range, in ms. */
export interface Slow {
  readonly roundTrip: number;
  readonly timeout: readonly [min: number, max: number];
}

export type RaftFact =
  /**
   * Server `leader` won the election. `ms` is the time from the start of the scenario step until its election timeout
   * expired.
   */
  | {
      readonly kind: "leads";
      readonly leader: number;
      readonly term: number;
      readonly votes: readonly number[];
      readonly of: number;
      readonly ms: number;
      readonly end: End;
      /** True if the winner was the first candidate in this scenario step. */
      readonly first: boolean;
      /** The candidates before the winner that were refused votes because their logs were behind. */
      readonly behind: readonly number[];
      /** Number of earlier terms that ended in a split vote. */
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
   * The election produced no lasting leader. `won` counts the terms whose winner was replaced by a later term. `slow`
   * is set if the network is so slow that an election timeout can expire within one round trip.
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
  /** The leader went down. */
  | {
      readonly kind: "leader-gone";
      readonly leader: number;
      readonly term: number;
      /** True if no other voter is running after the leader went down. */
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
  /** A candidate's vote requests, sent in an earlier scenario step, arrived only in the current step. */
  | {
      readonly kind: "late";
      readonly candidate: number;
      readonly pre: boolean;
      readonly first: number;
      readonly last: number;
      /**
       * The voters that granted their vote when the candidate's delayed requests arrived. Only the candidate's latest
       * request is considered. `no` lists the refusals.
       */
      readonly yes: readonly number[];
      readonly no: readonly Answer[];
    }
  /** A candidate that requested its votes in an earlier scenario step reached a majority in the current step. */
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
      /** If the new leader's no-op entry is committed only in a later scenario step, that step's number (from 1). */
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
      /** Whether the written log entries were committed during the scenario step in which they were written. */
      readonly committed: boolean;
      /** If the written log entries are committed only in a later scenario step, that step's number (from 1). */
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
      /**
       * The servers whose disks were wiped earlier in the scenario. If there are any, even committed log entries may
       * have been discarded.
       */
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
   * Leader `sid` resumed after a pause, but had been replaced by the servers in `beside`. It kept acting as leader for
   * `ms` milliseconds, until it saw the higher term.
   */
  | {
      readonly kind: "led-on";
      readonly sid: number;
      readonly term: number;
      readonly beside: readonly number[];
      readonly ms: number;
    }
  /** A server is not the leader because it is down. Its sid is in the `label` of the explanation entry. */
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
  /** A closing note of the explanation, about the use of pre-vote in current Raft implementations. */
  | { readonly kind: "pre-vote-today"; readonly preVote: boolean }
  | { readonly kind: "left-out" };

export type LateFact = Extract<RaftFact, { kind: "late" }>;
export type WonLateFact = Extract<RaftFact, { kind: "won-late" }>;
