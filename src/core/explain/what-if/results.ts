import type { FollowersAhead } from "../../scenario/warnings.ts";
import type { ResultEvent } from "../../trace/format/events.ts";
import type { ElectionJoinedFact, Explanation, Loss, VoteChangedFact } from "../explanation.ts";
import type { FirstDivergence } from "./first-difference.ts";
import type { RunWrites, WriteLoss } from "./write-losses.ts";

export interface ExplainedRun {
  readonly explanation: Explanation;
  readonly result: ResultEvent;
  readonly writes: RunWrites;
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

/** [[1], [2, 3]] starts S1 first, and then S2 and S3 together. */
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
  /** Real logs cannot be rerun. */
  | "log"
  /** The scenario starts with a leader and never elects a new one. */
  | "no-election"
  | "cut-off"
  /** The server cannot gather a quorum, even with the best vote. */
  | "no-quorum"
  /** The winner already has the highest possible epoch and zxid. */
  | "limit"
  /** The search gave up. */
  | "not-found";

export type SmallestChange =
  | {
      readonly kind: "found";
      readonly changes: readonly ChangeFact[];
      readonly text: string;
      readonly after: ExplainedRun;
      /**
       * Simulations which show that the proposed scenario changes are necessary. Each one partly or fully undoes one
       * change, for example by using zxid 9 in place of 10. The server then no longer wins the election.
       */
      readonly attempts: readonly Attempt[];
      /**
       * The sid of the initial leader, if `changes` raise its zxid or epoch only because a follower cannot be ahead of
       * it. These changes have no attempts.
       */
      readonly raisedLeader?: number;
      /** Set if the changes put followers ahead of the initial leader, which cannot happen in a real ensemble. */
      readonly followersAhead?: FollowersAhead;
      /** Set if the changed run loses writes that the original run keeps. */
      readonly lostWrites?: WriteLoss;
      /** True if the search passed over a change that makes the server win, because it loses acknowledged writes. */
      readonly avoidsLoss?: true;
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

export interface WhyNot {
  readonly sid: number;
  readonly before: Explanation;
  /** The reason why the server lost, or null if it is the leader. */
  readonly loss: Loss | null;
  /** The moment at which the server switched its vote to the winner, or null if it never did. */
  readonly gaveUp: VoteChangedFact | ElectionJoinedFact | null;
  /** Null if the server is already the leader. */
  readonly smallest: SmallestChange | null;
}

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
  /** Set if the changes put followers ahead of the initial leader, which cannot happen in a real ensemble. */
  readonly followersAhead?: FollowersAhead;
  /** Set if the changed run loses writes that the original run keeps. */
  readonly lostWrites?: WriteLoss;
}

interface Outcome
  extends Pick<Explanation, "leader" | "answer" | "others">,
    Pick<ResultEvent, "rounds" | "notifications" | "t" | "servers"> {}

type Found = Extract<SmallestChange, { kind: "found" }>;

export interface WhyNotData extends Omit<WhyNot, "before" | "smallest"> {
  /** True if the server named in `--why-not` is already the leader. */
  readonly leads: boolean;
  /**
   * The smallest change to the scenario that would make the server named in `--why-not` the leader. Null if that server
   * already leads.
   */
  readonly smallest: (Omit<Found, "after"> & { readonly after: Outcome }) | Exclude<SmallestChange, Found> | null;
}

export interface WhatIfData extends Omit<WhatIf, "before" | "after"> {
  readonly before: Outcome;
  readonly after: Outcome;
}

export function toWhyNotData({ sid, loss, gaveUp, smallest }: WhyNot): WhyNotData {
  return { sid, leads: loss === null, loss, gaveUp, smallest: smallest && smallestData(smallest) };
}

export function toWhatIfData(whatIf: WhatIf): WhatIfData {
  return { ...whatIf, before: outcomeData(whatIf.before), after: outcomeData(whatIf.after) };
}

function smallestData(smallest: SmallestChange): WhyNotData["smallest"] {
  return smallest.kind === "found" ? { ...smallest, after: outcomeData(smallest.after) } : smallest;
}

function outcomeData({ explanation, result }: ExplainedRun): Outcome {
  const { leader, answer, others } = explanation;
  const { rounds, notifications, t, servers } = result;
  return { leader, answer, others, rounds, notifications, t, servers };
}
