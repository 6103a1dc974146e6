/** The results of `--what-if` and `--why-not`, from which the text, the tables and the JSON output are rendered. */

import type { ResultEvent } from "../../trace/format/events.ts";
import type { FirstDivergence } from "../explain/first-difference-between-runs.ts";
import type { ElectionJoinedFact, Explanation, Loss, VoteChangedFact } from "../explanation-types/explanation.ts";

/** The result of running a scenario, and its explanation. */
export interface ExplainedRun {
  readonly explanation: Explanation;
  readonly result: ResultEvent;
}

/** One change to the scenario. `value` is the new value and `was` is the original one. */
export type ChangeFact = {
  /** The change in `--what-if` syntax. */
  readonly text: string;
} & (
  | { readonly field: "zxid"; readonly sid: number; readonly value: bigint; readonly was: bigint }
  | {
      readonly field: "epoch" | "electionEpoch" | "weight" | "group";
      readonly sid: number;
      readonly value: number;
      /** The value before the change. Null if the server had no such value, as with the weight of an observer. */
      readonly was: number | null;
    }
  | { readonly field: "role"; readonly sid: number; readonly value: string; readonly was: string }
  | { readonly field: "up" | "down"; readonly sid: number }
  | { readonly field: "start"; readonly value: StartOrder; readonly was: StartOrder }
);

/** The sids that each `start` step starts, in step order. */
export type StartOrder = readonly (readonly number[])[];

/**
 * A simulation with one of the changes that `--why-not` proposes reduced or left out. The server loses in it, which
 * shows that the full change is needed.
 */
export interface Attempt {
  /** The proposed change that this run made smaller or left out. */
  readonly change: ChangeFact;
  /** The reduced version of `change` that this simulation used, or null if the change was left out. */
  readonly instead: ChangeFact | null;
  /** All changes of this run, in `--what-if` syntax. Empty for the unchanged scenario. */
  readonly text: string;
  /** The sid of the leader in this run, or null if there is none. */
  readonly leader: number | null;
}

/** Why `--why-not` found no change to the scenario that makes the server win. */
export type NoChange =
  /** The input is a log of real servers, so there is no scenario to simulate with changes. */
  | "log"
  /** No leader was elected, so there was no election to win. */
  | "no-election"
  /** The server was cut off from the other servers, so even a better vote would not make it win. */
  | "cut-off"
  /** The server would have the best vote, but cannot gather a quorum. */
  | "no-quorum"
  /** The server cannot be given a better vote, because the winner's epoch and zxid are already at their maximum. */
  | "limit"
  /** The search gave up before it found a change that makes the server win. */
  | "not-found";

/** The smallest change that makes the server win, or the reason why none was found. */
export type SmallestChange =
  | {
      readonly kind: "found";
      readonly changes: readonly ChangeFact[];
      readonly text: string;
      /** The result of running the scenario with the changes that make the server win. */
      readonly after: ExplainedRun;
      /**
       * Simulations with one of the proposed changes reduced or left out. The server loses in each, which shows that
       * every change is needed.
       */
      readonly attempts: readonly Attempt[];
    }
  | {
      readonly kind: "none";
      readonly reason: NoChange;
      /** The changes to the scenario that were tried, but did not make the server win. */
      readonly changes: readonly ChangeFact[];
      readonly text: string;
      /**
       * The result of simulating the scenario with `changes`, including why the server still loses. Absent if it was
       * not simulated.
       */
      readonly after?: Pick<Explanation, "servers" | "answer"> & { readonly loss: Loss };
    };

/** The reason why a server did not win, and the smallest change that would make it win. */
export interface WhyNot {
  readonly sid: number;
  readonly before: Explanation;
  /** The reason why the server lost, or null if it is the leader. */
  readonly loss: Loss | null;
  /** True if the server was down during the election but is running at the end. */
  readonly isBack: boolean;
  /** The moment at which the server switched its vote to the winner, or null if it never did. */
  readonly gaveUp: VoteChangedFact | ElectionJoinedFact | null;
  /** The smallest change that would make the server win, or null if it is the leader. */
  readonly smallest: SmallestChange | null;
}

/** A comparison between a scenario and a changed version of it. */
export interface WhatIf {
  readonly changes: readonly ChangeFact[];
  readonly text: string;
  readonly before: ExplainedRun;
  readonly after: ExplainedRun;
  /** The first point at which the two runs differ, or null if all servers act the same in both. */
  readonly parting: FirstDivergence | null;
}
