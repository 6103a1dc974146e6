/** What the short explanation can say under "What happened". Each statement carries the trace lines that prove it. */

import type { Support } from "../../trace/cluster/quorum.ts";
import type { PeerState, ServerState, StateReason, StepAction, Vote } from "../../trace/format/events.ts";
import type { Outage } from "../../trace/trackers/outages.ts";
import type { Proven } from "../facts/evidence.ts";

/** Why a server changed its vote. `restart`: the new vote is not better, but a newer election discarded the old one. */
export type VoteRule = "peerEpoch" | "zxid" | "sid" | "restart";

export type StepClaim =
  /** A step of the scenario. `leader` is the server that is LEADING just before it. */
  | { readonly kind: "step"; readonly action: StepAction; readonly leader: number | undefined }
  /** Servers become LOOKING for one reason. `votes` are their first votes, each for itself. */
  | {
      readonly kind: "looking";
      readonly sids: readonly number[];
      readonly from: ServerState;
      readonly reason: StateReason;
      /** The leader that they followed, if the trace shows it. */
      readonly leader: number | undefined;
      readonly votes: readonly Vote[];
      /** In logs, if a leader loses its quorum: the followers that it no longer hears. */
      readonly silent: readonly number[];
    }
  | { readonly kind: "quorum-size"; readonly support: Support }
  /** Servers now hold `vote`. Votes that they held only in between are left out. */
  | {
      readonly kind: "vote-changed";
      readonly sids: readonly number[];
      readonly vote: Vote;
      /** The vote that the explanation last gave for each of them. Empty if it gave none. */
      readonly was: readonly Vote[];
      /** Undefined if there is no earlier vote, or if the vote is the same. */
      readonly rule: VoteRule | undefined;
      /** The election epoch that they moved to, if they heard of a newer one. */
      readonly newerElection: number | undefined;
    }
  /** Servers change their votes in too many ways to list. */
  | { readonly kind: "votes-changed"; readonly sids: readonly number[] }
  /** A server had counted a quorum for `candidate`, and a better vote arrived after it had waited `ms`. */
  | { readonly kind: "wait-broken"; readonly sid: number; readonly candidate: number; readonly ms: number }
  /** The time from a server's quorum to its decision. */
  | { readonly kind: "waited"; readonly sid: number; readonly ms: number }
  | {
      readonly kind: "elected";
      readonly leader: number;
      /** `joined`: it learned from the reports of its followers that it is the leader. */
      readonly via: "quorum" | "joined";
      readonly voters: readonly number[];
      readonly support: Support;
      /** Voters that were counted, but no longer vote for it or follow it. */
      readonly outdated: readonly number[];
      /** The servers that are FOLLOWING it after the last line of this statement. */
      readonly followers: readonly number[];
    }
  /** Servers decide on `leader` by its votes, and follow it. `leaderState` is the state of `leader` at that moment. */
  | {
      readonly kind: "follows";
      readonly sids: readonly number[];
      readonly leader: number;
      readonly leaderState: ServerState | undefined;
      readonly observes: boolean;
      /** Whether the trace shows the votes that they counted. */
      readonly isCounted: boolean;
    }
  /** Servers learn of an existing leader, and follow or observe it without an election. */
  | { readonly kind: "joins"; readonly sids: readonly number[]; readonly leader: number; readonly observes: boolean }
  /** A leader starts to serve. If no leader served before, `afterMs` is the time since the election began. */
  | { readonly kind: "serves"; readonly leader: number; readonly afterMs: number | undefined }
  /** An outage ends. `isResumed`: the paused leader continued before any server looked for another. */
  | { readonly kind: "outage"; readonly outage: Outage; readonly isResumed: boolean }
  | TwoLeadersClaim
  /** Servers are still LOOKING at the end of a step. `support` is the most that any of them has counted. */
  | { readonly kind: "no-quorum"; readonly sids: readonly number[]; readonly support: Support }
  /** Servers go down, other than at the start of a step. */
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
  /** The step never ends: the same events repeat every `ms`. */
  | { readonly kind: "repeats"; readonly ms: number };

/** Several servers are LEADING at the same time. `isOver`: this ends before the trace does. */
export interface TwoLeadersClaim {
  readonly kind: "two-leaders";
  readonly sids: readonly number[];
  readonly ms: number;
  /** Whether `ms` is the sum of several separate periods. */
  readonly isTotal?: boolean;
  readonly isOver: boolean;
}

export type StepStatement = StepClaim &
  Proven & {
    /** The time of the first event that it describes, in ms. */
    readonly t: number;
    /** That event's timestamp, in a trace from logs. */
    readonly at: string | undefined;
    /** The number of the step that it belongs to, from 1. It is 0 in a trace from logs. */
    readonly step: number;
  };
