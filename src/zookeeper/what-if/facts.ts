/** What a changed scenario came to: typed, for the sentences, the tables and `--json`. */

import type { ResultEvent } from "../../trace/format/events.ts";
import type { FirstDivergence } from "../explain/first-divergence.ts";
import type { ElectionJoinedFact, Explanation, Loss, VoteChangedFact } from "../facts/explanation.ts";

/** A scenario's outcome, explained. */
export interface ExplainedRun {
  readonly explanation: Explanation;
  readonly result: ResultEvent;
}

/** One change, with what it was before. */
export type ChangeFact = {
  /** As `--what-if` takes it. */
  readonly text: string;
} & (
  | { readonly field: "zxid"; readonly sid: number; readonly value: bigint; readonly was: bigint }
  | {
      readonly field: "epoch" | "electionEpoch" | "weight" | "group";
      readonly sid: number;
      readonly value: number;
      /** null: an observer, or no groups, so it had none. */
      readonly was: number | null;
    }
  | { readonly field: "role"; readonly sid: number; readonly value: string; readonly was: string }
  | { readonly field: "up" | "down"; readonly sid: number }
  | { readonly field: "start"; readonly value: StartOrder; readonly was: StartOrder }
);

/** Who starts in each `start` step. */
export type StartOrder = readonly (readonly number[])[];

/** The next smaller change in place of one, run: the server does not win with it. */
export interface Attempt {
  /** The change that is made smaller. */
  readonly change: ChangeFact;
  /** What stands in its place; null when it is left out. */
  readonly instead: ChangeFact | null;
  /** Everything that was changed in this run, as `--what-if` takes it; empty for the scenario as it is. */
  readonly text: string;
  /** Who leads then; null when nobody does. */
  readonly leader: number | null;
}

/** Why no change is named. */
export type NoChange =
  /** What real servers did cannot be done again. */
  | "log"
  /** Nobody was elected: there was nothing to win. */
  | "no-election"
  /** It could not be heard, whatever its vote. */
  | "cut-off"
  /** Its vote would be the best, but no quorum can come to it. */
  | "no-quorum"
  /** The winner's numbers are as high as they can be. */
  | "limit"
  /** The search came to no end. */
  | "not-found";

/** The smallest change with which the server wins, or why none is named. */
export type SmallestChange =
  | {
      readonly kind: "found";
      readonly changes: readonly ChangeFact[];
      readonly text: string;
      /** What comes of it. */
      readonly after: ExplainedRun;
      /** For each change the next smaller one, which does not suffice. */
      readonly attempts: readonly Attempt[];
    }
  | {
      readonly kind: "none";
      readonly reason: NoChange;
      /** What did not suffice. */
      readonly changes: readonly ChangeFact[];
      readonly text: string;
      /** How it ends then, and how the server loses; undefined where nothing was run. */
      readonly after?: Pick<Explanation, "servers" | "answer"> & { readonly loss: Loss };
    };

/** Why one server did not win, and what it would have taken. */
export interface WhyNot {
  readonly sid: number;
  readonly before: Explanation;
  /** null when it leads. */
  readonly loss: Loss | null;
  /** It was down when another was elected, and runs in the end. */
  readonly isBack: boolean;
  /** Where it gave up its own vote for the winner's; null when it did not. */
  readonly gaveUp: VoteChangedFact | ElectionJoinedFact | null;
  /** null when it leads. */
  readonly smallest: SmallestChange | null;
}

/** A scenario and a changed one. */
export interface WhatIf {
  readonly changes: readonly ChangeFact[];
  readonly text: string;
  readonly before: ExplainedRun;
  readonly after: ExplainedRun;
  /** null when nobody does anything else. */
  readonly parting: FirstDivergence | null;
}
