import type { Support } from "../../../trace/cluster/quorum.ts";
import type { PeerState, ServerState, StateReason, StepAction, Vote } from "../../../trace/format/events.ts";
import type { Outage } from "../../../trace/trackers/outages.ts";
import type { Proven } from "../facts.ts";

/**
 * The field in which a new vote is higher. It is "restart" if the new vote is worse, because the server joined a newer
 * election.
 */
export type VoteRule = "peerEpoch" | "zxid" | "sid" | "restart";

export type StepClaim =
  /** `leader` is the server that is LEADING just before the step. */
  | { readonly kind: "step"; readonly action: StepAction; readonly leader: number | undefined }
  | {
      readonly kind: "looking";
      readonly sids: readonly number[];
      readonly from: ServerState;
      readonly reason: StateReason;
      /** The leader that the servers followed before, if the trace shows it. */
      readonly leader: number | undefined;
      readonly votes: readonly Vote[];
      /** The followers that a leader stopped hearing from when it lost its quorum. Only in real logs. */
      readonly silent: readonly number[];
    }
  | { readonly kind: "quorum-size"; readonly support: Support }
  /** If a server changed its vote several times, only the last change is listed. */
  | {
      readonly kind: "vote-changed";
      readonly sids: readonly number[];
      readonly vote: Vote;
      /** Only the replaced votes that appeared earlier in the explanation. */
      readonly was: readonly Vote[];
      /** Undefined for a first or unchanged vote. */
      readonly rule: VoteRule | undefined;
      /** The electionEpoch of a newer election that the servers have just joined. */
      readonly newerElection: number | undefined;
    }
  /** Replaces the individual changes if there are too many to list. */
  | { readonly kind: "votes-changed"; readonly sids: readonly number[] }
  /** A server had a quorum for `candidate`, but a better vote arrived `ms` later, before the server decided. */
  | { readonly kind: "wait-broken"; readonly sid: number; readonly candidate: number; readonly ms: number }
  | { readonly kind: "waited"; readonly sid: number; readonly ms: number }
  | {
      readonly kind: "elected";
      readonly leader: number;
      /** "joined" means that other servers told the leader that they already follow it. */
      readonly via: "quorum" | "joined";
      readonly voters: readonly number[];
      readonly support: Support;
      /** Counted towards the quorum, although they had since voted for another server. */
      readonly outdated: readonly number[];
      readonly followers: readonly number[];
    }
  /** The servers elect `leader`, which may not be LEADING at that moment. */
  | {
      readonly kind: "follows";
      readonly sids: readonly number[];
      readonly leader: number;
      readonly leaderState: ServerState | undefined;
      readonly observes: boolean;
      /** True if the trace shows the votes behind the choice. Real logs may omit them. */
      readonly isCounted: boolean;
    }
  /** Servers learn of an existing leader, without an election. */
  | { readonly kind: "joins"; readonly sids: readonly number[]; readonly leader: number; readonly observes: boolean }
  /** For the cluster's first leader, `afterMs` is the time since the election began. */
  | { readonly kind: "serves"; readonly leader: number; readonly afterMs: number | undefined }
  /** `isResumed` is true if the outage ended because the paused leader resumed. */
  | { readonly kind: "outage"; readonly outage: Outage; readonly isResumed: boolean }
  | TwoLeadersClaim
  /** Still LOOKING at the end of a step. `support` is the highest count that any of them has. */
  | { readonly kind: "no-quorum"; readonly sids: readonly number[]; readonly support: Support }
  /** Servers go down for a reason other than a `fail` step of the scenario. */
  | {
      readonly kind: "down";
      readonly sids: readonly number[];
      readonly reason: StateReason;
      readonly wasLeading: boolean;
    }
  /** The logs show the state, but not the election that led to it. */
  | { readonly kind: "seen"; readonly sids: readonly number[]; readonly state: PeerState }
  | { readonly kind: "members"; readonly sids: readonly number[] }
  /** Through a reconfiguration. */
  | { readonly kind: "takes-over"; readonly leader: number }
  /** The same events repeat forever, every `ms`. */
  | { readonly kind: "repeats"; readonly ms: number };

/** `isOver` is false if the servers are LEADING together until the trace ends. */
export interface TwoLeadersClaim {
  readonly kind: "two-leaders";
  readonly sids: readonly number[];
  readonly ms: number;
  /** True if `ms` is the sum of several periods. */
  readonly isTotal?: boolean;
  readonly isOver: boolean;
}

export type StepStatement = StepClaim &
  Proven & {
    /** The time of the item's first event, in ms. */
    readonly t: number;
    /** The log timestamp of that event. Undefined for a simulation. */
    readonly at: string | undefined;
    /** From 1, or 0 in a trace from logs. */
    readonly step: number;
  };
