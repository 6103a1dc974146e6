/**
 * The types of the items in the short explanation's "What happened" list. Each item has the trace lines that prove it.
 */

import type { Support } from "../../../trace/cluster/quorum.ts";
import type { PeerState, ServerState, StateReason, StepAction, Vote } from "../../../trace/format/events.ts";
import type { Outage } from "../../../trace/trackers/outages.ts";
import type { Proven } from "../line-references.ts";

/**
 * Why a server changed its vote. Normally, this names the field in which the new vote is higher, such as "zxid".
 *
 * "restart" is used if the new vote is worse. That happens when a server joins a newer election and votes again from
 * scratch.
 */
export type VoteRule = "peerEpoch" | "zxid" | "sid" | "restart";

export type StepClaim =
  /** A step of the scenario. `leader` is the server that is LEADING just before it. */
  | { readonly kind: "step"; readonly action: StepAction; readonly leader: number | undefined }
  /**
   * One or more servers become LOOKING, and each votes for itself. Servers are grouped only if they share a `reason`.
   */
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
  /** Servers changed their vote to `vote`. If a server changed it several times, only the last change is listed. */
  | {
      readonly kind: "vote-changed";
      readonly sids: readonly number[];
      readonly vote: Vote;
      /** The votes that the new vote replaces. Only votes that appeared earlier in the explanation are included. */
      readonly was: readonly Vote[];
      /** Why the new vote replaced the previous one. Undefined for a first or unchanged vote. */
      readonly rule: VoteRule | undefined;
      /**
       * The electionEpoch of the newer election that these servers have just joined. Undefined if they stayed in the
       * same election.
       */
      readonly newerElection: number | undefined;
    }
  /**
   * The servers in `sids` changed their votes. This one item replaces the individual changes if there are too many to
   * list.
   */
  | { readonly kind: "votes-changed"; readonly sids: readonly number[] }
  /** A server had a quorum for `candidate`, but a better vote arrived `ms` later, before the server decided. */
  | { readonly kind: "wait-broken"; readonly sid: number; readonly candidate: number; readonly ms: number }
  /** How many ms a server waited between reaching a quorum and deciding. */
  | { readonly kind: "waited"; readonly sid: number; readonly ms: number }
  | {
      readonly kind: "elected";
      readonly leader: number;
      /**
       * How the server learned that it is the leader:
       * - "quorum": it counted a quorum of votes for itself.
       * - "joined": other servers told it that they already follow it.
       */
      readonly via: "quorum" | "joined";
      readonly voters: readonly number[];
      readonly support: Support;
      /**
       * The servers whose votes the leader counted towards its quorum, although they had since voted for another
       * server.
       */
      readonly outdated: readonly number[];
      readonly followers: readonly number[];
    }
  /**
   * The servers in `sids` elect `leader` and start following it. The elected server may not be LEADING at that moment,
   * so `leaderState` gives its actual state.
   */
  | {
      readonly kind: "follows";
      readonly sids: readonly number[];
      readonly leader: number;
      readonly leaderState: ServerState | undefined;
      readonly observes: boolean;
      /** True if the trace shows which votes led these servers to choose their leader. Real logs may omit them. */
      readonly isCounted: boolean;
    }
  /** Servers learn of an existing leader, and follow or observe it without an election. */
  | { readonly kind: "joins"; readonly sids: readonly number[]; readonly leader: number; readonly observes: boolean }
  /** A leader starts to serve. For the cluster's first leader, `afterMs` is the time since the election began. */
  | { readonly kind: "serves"; readonly leader: number; readonly afterMs: number | undefined }
  /** An outage ends. `isResumed` is true if it ended because the paused leader resumed, without a new election. */
  | { readonly kind: "outage"; readonly outage: Outage; readonly isResumed: boolean }
  | TwoLeadersClaim
  /**
   * Servers are still LOOKING at the end of a scenario step. `support` is the highest vote count that any of them has.
   */
  | { readonly kind: "no-quorum"; readonly sids: readonly number[]; readonly support: Support }
  /** Servers go down for a reason other than a `fail` step of the scenario. */
  | {
      readonly kind: "down";
      readonly sids: readonly number[];
      readonly reason: StateReason;
      readonly wasLeading: boolean;
    }
  /**
   * The logs show that these servers are in `state`, such as FOLLOWING. They do not show the election that led to it.
   */
  | { readonly kind: "seen"; readonly sids: readonly number[]; readonly state: PeerState }
  | { readonly kind: "members"; readonly sids: readonly number[] }
  /** A server becomes the leader through a reconfiguration. */
  | { readonly kind: "takes-over"; readonly leader: number }
  /** The scenario step never ends: the same events repeat every `ms` milliseconds. */
  | { readonly kind: "repeats"; readonly ms: number };

/**
 * Several servers are LEADING at the same time, for `ms` milliseconds. `isOver` is false if this lasts until the trace
 * ends.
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
    /** The time in ms of the first event that this item of the "What happened" list describes. */
    readonly t: number;
    /**
     * The log timestamp of the first event that this item of the "What happened" list describes. Undefined for a
     * simulation.
     */
    readonly at: string | undefined;
    /** The 1-based number of the scenario step, or 0 in a trace from logs. */
    readonly step: number;
  };
