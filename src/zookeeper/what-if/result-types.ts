/** The results of `--what-if` and `--why-not`, from which the text, the tables and the JSON output are rendered. */

import type { ResultEvent } from "../../trace/format/events.ts";
import type { ElectionJoinedFact, Explanation, Loss, VoteChangedFact } from "../explain/explanation.ts";
import type { FirstDivergence } from "../explain/first-difference.ts";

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

/**
 * The order in which a scenario starts its servers. Example: [[1], [2, 3]] starts S1 first, and then S2 and S3
 * together.
 */
export type StartOrder = readonly (readonly number[])[];

/**
 * A simulation which shows that a change suggested by `--why-not` is needed in full. For example, `--why-not` says that
 * S4 would win with zxid 10, and this simulation shows that S4 loses with zxid 9.
 */
export interface Attempt {
  /** The scenario change that this run tests, as `--why-not` proposes it. Example: set the zxid of S4 to 10. */
  readonly change: ChangeFact;
  /**
   * A smaller version of the suggested change, which this simulation tried and found insufficient. Example: zxid 9, if
   * `--why-not` suggests zxid 10. Null if the simulation left the change out entirely.
   */
  readonly instead: ChangeFact | null;
  /** All changes of this run, in `--what-if` syntax. Empty for the unchanged scenario. */
  readonly text: string;
  /** The sid of the leader in this run, or null if there is none. */
  readonly leader: number | null;
}

/** Why `--why-not` found no change to the scenario that makes the server win. */
export type NoChange =
  /** The input is real server logs. `--why-not` cannot rerun those with changes, as it does with a scenario. */
  | "log"
  /** The scenario starts with a leader and never elects a new one, so there is no election to win. */
  | "no-election"
  /** The server was cut off from the other servers, so even a better vote would not make it win. */
  | "cut-off"
  /**
   * The server cannot gather a quorum, even with the best vote. For example, a partition separates it from too many
   * voters.
   */
  | "no-quorum"
  /** The winner already has the highest possible epoch and zxid, so no change to the scenario can beat its vote. */
  | "limit"
  /** `--why-not` gave up: none of the scenario changes that it tried made the given server the leader. */
  | "not-found";

/** The smallest change that makes the server win, or the reason why none was found. */
export type SmallestChange =
  | {
      readonly kind: "found";
      readonly changes: readonly ChangeFact[];
      readonly text: string;
      /** The result of simulating the changed scenario, in which the server named in `--why-not` wins. */
      readonly after: ExplainedRun;
      /**
       * Simulations which show that the proposed scenario changes are necessary. Each one partly or fully undoes one
       * change, for example by using zxid 9 in place of 10. The server then no longer wins the election.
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
       * The result of simulating the scenario with `changes`. Its `loss` says why the server named in `--why-not` still
       * loses. Absent if there is no such result.
       */
      readonly after?: Pick<Explanation, "servers" | "answer"> & { readonly loss: Loss };
    };

/** The reason why a server did not win, and the smallest change that would make it win. */
export interface WhyNot {
  readonly sid: number;
  readonly before: Explanation;
  /** The reason why the server lost, or null if it is the leader. */
  readonly loss: Loss | null;
  /** True if the server was down during the election but is running at the end. Always false for real logs. */
  readonly isBack: boolean;
  /** The moment at which the server switched its vote to the winner, or null if it never did. */
  readonly gaveUp: VoteChangedFact | ElectionJoinedFact | null;
  /**
   * The smallest change to the scenario that would make server `sid` win the election. Null if it is already the
   * leader.
   */
  readonly smallest: SmallestChange | null;
}

/** A comparison between a scenario and a changed version of it. */
export interface WhatIf {
  readonly changes: readonly ChangeFact[];
  readonly text: string;
  readonly before: ExplainedRun;
  readonly after: ExplainedRun;
  /**
   * The first point at which the changed scenario runs differently from the original one. Null if all servers act the
   * same in both runs.
   */
  readonly parting: FirstDivergence | null;
}
