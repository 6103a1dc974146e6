/**
 * The types of the items in the short explanation's "What happened" list. Each item has the trace lines that prove it.
 */

import type { Support } from "../../trace/cluster/quorum.ts";
import type { PeerState, ServerState, StateReason, StepAction, Vote } from "../../trace/format/events.ts";
import type { Outage } from "../../trace/trackers/outages.ts";
import type { Proven } from "../explanation-types/trace-line-evidence.ts";

/**
 * Why a server changed its vote. The value is the field in which the new vote is better, or "restart" if a newer
 * election replaced the vote with a worse one.
 */
export type VoteRule = "peerEpoch" | "zxid" | "sid" | "restart";

export type StepClaim =
  /** A step of the scenario. `leader` is the server that is LEADING just before it. */
  | { readonly kind: "step"; readonly action: StepAction; readonly leader: number | undefined }
  /** Servers become LOOKING, all for the same reason. `votes` are their first votes, each for itself. */
  | {
      readonly kind: "looking";
      readonly sids: readonly number[];
      readonly from: ServerState;
      readonly reason: StateReason;
      /** The leader that the servers followed before they became LOOKING, if the trace shows it. */
      readonly leader: number | undefined;
      readonly votes: readonly Vote[];
      /**
       * The followers that the leader no longer hears from. Set only in real logs, for a leader that lost its quorum.
       */
      readonly silent: readonly number[];
    }
  | { readonly kind: "quorum-size"; readonly support: Support }
  /** Servers have changed their vote to `vote`. Votes that they held only briefly on the way are left out. */
  | {
      readonly kind: "vote-changed";
      readonly sids: readonly number[];
      readonly vote: Vote;
      /** The servers' previous votes, as last mentioned in the explanation. Empty if none was mentioned. */
      readonly was: readonly Vote[];
      /**
       * The rule by which the new vote replaced the previous vote. Undefined if there was no previous vote, or if both
       * are equal.
       */
      readonly rule: VoteRule | undefined;
      /** The electionEpoch of a newer election, if joining that election made the servers change their vote. */
      readonly newerElection: number | undefined;
    }
  /** A summary item for many different vote changes, used when there are too many to list one by one. */
  | { readonly kind: "votes-changed"; readonly sids: readonly number[] }
  /** A server had counted a quorum for `candidate`, and a better vote arrived after it had waited `ms`. */
  | { readonly kind: "wait-broken"; readonly sid: number; readonly candidate: number; readonly ms: number }
  /** How many ms a server waited between reaching a quorum and deciding. */
  | { readonly kind: "waited"; readonly sid: number; readonly ms: number }
  | {
      readonly kind: "elected";
      readonly leader: number;
      /**
       * How the leader learned that it won. "quorum": it counted a quorum of votes. "joined": its followers reported it
       * as leader.
       */
      readonly via: "quorum" | "joined";
      readonly voters: readonly number[];
      readonly support: Support;
      /**
       * The servers whose votes were counted for the leader, although they had already switched to another candidate.
       */
      readonly outdated: readonly number[];
      /** The servers that are FOLLOWING the newly elected leader right after its election. */
      readonly followers: readonly number[];
    }
  /**
   * Servers count a quorum of votes for `leader` and follow it. `leaderState` is the state of `leader` at that moment.
   */
  | {
      readonly kind: "follows";
      readonly sids: readonly number[];
      readonly leader: number;
      readonly leaderState: ServerState | undefined;
      readonly observes: boolean;
      /** True if the trace shows the votes on which these servers based their choice of leader. */
      readonly isCounted: boolean;
    }
  /** Servers learn of an existing leader, and follow or observe it without an election. */
  | { readonly kind: "joins"; readonly sids: readonly number[]; readonly leader: number; readonly observes: boolean }
  /** A leader starts to serve. If no leader served before, `afterMs` is the time since the election began. */
  | { readonly kind: "serves"; readonly leader: number; readonly afterMs: number | undefined }
  /** An outage ends. `isResumed` is true if it ended because the paused leader resumed, without a new election. */
  | { readonly kind: "outage"; readonly outage: Outage; readonly isResumed: boolean }
  | TwoLeadersClaim
  /**
   * Servers are still LOOKING at the end of a scenario step. `support` is the highest vote count that any of them has.
   */
  | { readonly kind: "no-quorum"; readonly sids: readonly number[]; readonly support: Support }
  /** Servers go down. This item is not used for crashes that a `fail` step of the scenario already describes. */
  | {
      readonly kind: "down";
      readonly sids: readonly number[];
      readonly reason: StateReason;
      readonly wasLeading: boolean;
    }
  /** The logs show servers in a state, but not how they reached it. */
  | { readonly kind: "seen"; readonly sids: readonly number[]; readonly state: PeerState }
  | { readonly kind: "members"; readonly sids: readonly number[] }
  /** A server becomes the leader through a reconfiguration. */
  | { readonly kind: "takes-over"; readonly leader: number }
  /** The scenario step never ends: the same events repeat every `ms` milliseconds. */
  | { readonly kind: "repeats"; readonly ms: number };

/**
 * Several servers are LEADING at the same time, for `ms` milliseconds. `isOver` is false if they still are when the
 * trace ends.
 */
export interface TwoLeadersClaim {
  readonly kind: "two-leaders";
  readonly sids: readonly number[];
  readonly ms: number;
  /** True if `ms` is the sum of several separate periods in which the servers were LEADING together. */
  readonly isTotal?: boolean;
  readonly isOver: boolean;
}

export type StepStatement = StepClaim &
  Proven & {
    /** The time of the first trace event that this "What happened" item describes, in ms. */
    readonly t: number;
    /** The log timestamp of the first event that this "What happened" item describes. Undefined for a simulation. */
    readonly at: string | undefined;
    /** The 1-based number of the scenario step that this "What happened" item belongs to, or 0 in a trace from logs. */
    readonly step: number;
  };
