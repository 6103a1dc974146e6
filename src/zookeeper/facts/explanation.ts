/**
 * The explanation of a trace as typed facts, each with the events that prove it. `zookeeper/locales/en/explain-full.ts`
 * turns them into sentences, and `--json` prints them unchanged.
 */

import type { GroupSupport, Support } from "../../trace/cluster/quorum.ts";
import type { LocalizedText, StepAction, TraceServer, Vote } from "../../trace/format/events.ts";
import type { Comparison, Fact } from "./election-facts.ts";
import type { OfServer, Proven } from "./evidence.ts";
import type { Fate } from "./zab-facts.ts";

export type * from "./election-facts.ts";
export type * from "./evidence.ts";
export type * from "./zab-facts.ts";

/** A section of the trace that is explained as a unit: a step, and the election that it causes, if any. */
export interface Part {
  /** The number of the part, starting at 1. */
  readonly number: number;
  /** The step that starts the part; null if servers became LOOKING without a step. */
  readonly step: { readonly index: number; readonly action: StepAction; readonly events: readonly number[] } | null;
  /** The start time, in ms since the first event. */
  readonly start: number;
  readonly end: number;
  /** The timestamp of the part's first line. Present only in a trace from logs. */
  readonly at?: string;
  /** Present if the part never ends: the interval at which the same events repeat, in ms. */
  readonly repeats?: number;
  /** The servers that are DOWN at the end of the part, in sid order. */
  readonly down: readonly number[];
  /** The facts in narrative order: the cause, the rounds, the decisions, and their results. */
  readonly facts: readonly Fact[];
}

/** The servers that elected the winner, and how their initial votes compare. */
export interface Field {
  /** The servers that ended with the winner's vote, in sid order. Their initial votes are the ones compared. */
  readonly sids: readonly number[];
  /**
   * The servers whose initial votes had the highest peerEpoch. `highestZxid` lists those of them with the highest zxid.
   */
  readonly highestEpoch: readonly number[];
  readonly highestZxid: readonly number[];
  /** Whether `sids` includes every running server that could have won. */
  readonly everybody: boolean;
  /** The running servers that cannot be elected: observers, and servers with weight 0. */
  readonly unable: readonly number[];
}

/** The leader at the end of the trace, or the fact that there is none. */
export type Answer =
  | (Proven & {
      readonly kind: "elected";
      readonly leader: number;
      readonly electionEpoch: number;
      readonly t: number;
      readonly vote: Vote;
      /**
       * The servers whose votes the leader had counted when it decided. `field.sids` lists all servers that voted for
       * it.
       */
      readonly supporters: readonly number[];
      /** How the supporters compare with the quorum. */
      readonly support: Support;
      /**
       * The vote field that decided. `only` means that there was no other candidate, and null that votes are missing
       * from the trace.
       */
      readonly by: "peerEpoch" | "zxid" | "sid" | "only" | null;
      readonly field: Field;
      /** Whether a quorum follows the leader. */
      readonly inOffice: boolean;
    })
  | (Proven & {
      /** The leader came back and learned from its followers that it still leads. */
      readonly kind: "reported";
      readonly leader: number;
      readonly told: readonly number[];
    })
  | (Proven & {
      /** The server was the leader before the trace began, and there has been no election since. */
      readonly kind: "in-office";
      readonly leader: number;
      /** True for logs, which do not show how the server was elected or whether a quorum follows it. */
      readonly ofLog?: boolean;
    })
  | (Proven & {
      /** The server leads, but the trace does not show how it became the leader. */
      readonly kind: "unseen";
      /** True if the server was not elected, but took over from the previous leader in a reconfiguration. */
      readonly tookOver?: true;
      readonly leader: number;
    })
  | (Proven & {
      readonly kind: "none";
      /** The logs do not show whether there is a leader, or which server it is. */
      readonly unseen?: boolean;
      /** True if the logs end in the middle of the election. */
      readonly open?: true;
      /** The servers that are LOOKING at the end. */
      readonly looking: readonly number[];
      /** The participants that are up at the end. `support` compares them with the quorum. */
      readonly up: readonly number[];
      readonly support: Support;
      readonly groups?: readonly GroupSupport[];
      /** The vote with the most supporters among the LOOKING servers. */
      readonly best: { readonly vote: Vote; readonly supporters: readonly number[]; readonly support: Support } | null;
    });

/** The first reason, in this order, that kept a server from winning. */
export type Criterion =
  | "down"
  | "observer"
  /** In logs: the server was not on any member list. */
  | "member"
  | "weight"
  | "peerEpoch"
  | "zxid"
  | "sid"
  /** The server's vote was better, but it arrived after the decision, or the server started after it. */
  | "late"
  /** The server's vote did not reach the others, because of a partition, a pause or lost messages. */
  | "cut-off"
  /** No server won. This server had the best vote, or there was no vote to compare with, but it lacked a quorum. */
  | "short"
  /** There was no election in this trace. */
  | "no-election"
  /** The trace does not show the server's vote. */
  | "unknown";

/** Why one configured server did not win. */
export interface Loss extends OfServer {
  readonly criterion: Criterion;
  /** The server's initial vote; null if it did not vote, or if the trace does not show the vote. */
  readonly own: Vote | null;
  /** The vote that it is compared with: the winner's or, if no server won, the vote with the most support. */
  readonly winner: Vote | null;
  /** The comparison of `own` with `winner`; absent if either is unknown. */
  readonly comparison: Comparison | undefined;
  /** With `late`: when the server became LOOKING, in ms. `decided` is when the leader decided. */
  readonly began?: number;
  readonly decided?: number;
  /**
   * With `late`, if the server became LOOKING before the winner: when the winner did, in ms. Until then, the server's
   * vote went to servers that still had a leader and ignored it. The server resends its vote only after a timeout.
   */
  readonly leaderBegan?: number;
  /** With `late`, if the link to the leader has its own latency: how long the vote took to arrive, in ms. */
  readonly latency?: readonly [min: number, max: number];
  /** With `cut-off`: how the server was cut off. */
  readonly how?: "partition" | "link" | "pause" | "loss" | "away";
}

/** Something that cannot be explained, because the trace does not show it. */
export type Unknown =
  /** The trace is truncated after this line. */
  | { readonly kind: "cut"; readonly line: number }
  /** The trace has no events of these servers, because their logs are missing. */
  | { readonly kind: "silent"; readonly sids: readonly number[] }
  /** The trace does not show sent votes, so lost votes cannot be detected. */
  | { readonly kind: "no-sends" }
  /** The ensemble is large, so individual notifications are left out. */
  | { readonly kind: "condensed"; readonly servers: number };

/** The full explanation of a trace. */
export interface Explanation {
  readonly title?: LocalizedText;
  readonly source: "simulation" | "log";
  /** The configured servers, in sid order. */
  readonly servers: readonly TraceServer[];
  /** The size of a quorum in this ensemble; `have` is always 0. */
  readonly quorum: Support;
  /** The leader at the start of the trace; null if there was none. */
  readonly leader: number | null;
  readonly answer: Answer;
  readonly parts: readonly Part[];
  /** Why each configured server except the leader did not win, in sid order. */
  readonly others: readonly Loss[];
  /** The outcome of transactions that were not simply committed. */
  readonly transactions: readonly Fate[];
  readonly unknown: readonly Unknown[];
  /**
   * The leader that the scenario expects, and whether the result matches. Absent if the scenario has no expectation.
   */
  readonly expect?: { readonly leader: number | null; readonly met: boolean };
}
