/**
 * Quiz questions as language-independent data. The right choice comes from the trace. Each wrong choice comes from
 * applying a mistaken rule to the same events, and names that mistake.
 */

import type { Support } from "../../../trace/cluster/quorum.ts";
import type { Vote } from "../../../trace/format/events.ts";

/** Maps each misconception that the quiz uses for a wrong choice to a built-in scenario that disproves it. */
export const refutingScenarios = {
  "largest-sid": "five-server-zxid-wins",
  "zxid-alone": "three-server-same-zxid",
  "epoch-ignored": "old-epoch-loses",
  clock: "higher-clock-loses",
  "held-vote": "higher-clock-loses",
  "older-election": "higher-clock-loses",
  "at-once": "better-vote-in-time",
  "all-needed": "five-server-restart",
  "those-up": "no-quorum",
  "half-is-enough": "four-servers",
  takeover: "late-joiner",
  "old-leader-stays": "partition",
  "epoch-stays": "repeated-failures",
  "epoch-is-clock": "higher-clock-loses",
  "epoch-per-vote": "five-server-restart",
  "clock-stays": "five-server-restart",
  "clock-counts-up": "higher-clock-loses",
  "learner-keeps": "deposed-leader",
  "learner-gives": "late-joiner",
  "all-copied": "five-server-restart",
  "one-by-one": "far-behind",
  "newest-write-stays": "leader-fails-before-commit",
  "only-committed-stay": "leader-fails-while-committing",
} as const;

export type Mistake = keyof typeof refutingScenarios;

/** One choice of a question. `mistake` is the wrong rule that leads to it, and is absent for the right choice. */
export interface Choice<Value> {
  readonly value: Value;
  readonly mistake?: Mistake;
}

interface Asked<Value> {
  readonly choices: readonly Choice<Value>[];
  /**
   * The index of the first trace event that would reveal the answer. Only earlier events are shown with the question.
   */
  readonly before: number;
  /** The lines of the trace that prove the answer. */
  readonly lines: readonly number[];
}

/** A vote received from another server. */
export interface IncomingVote {
  readonly from: number;
  readonly vote: Vote;
  readonly electionEpoch: number;
}

/** Asks what a server votes for after it has received some votes. */
export interface VoteQuestion extends Asked<Vote> {
  readonly kind: "vote";
  readonly sid: number;
  /** The server's initial vote for itself. `holds` is its vote before it receives the votes in `heard`. */
  readonly initial: Vote;
  readonly holds: Vote;
  readonly electionEpoch: number;
  /** Whether the server's current vote already has a quorum. */
  readonly hasQuorum: boolean;
  readonly heard: readonly IncomingVote[];
}

/** Asks which server leads at the end of a step. */
export interface LeaderQuestion extends Asked<number | null> {
  readonly kind: "leader";
  /** The leader at the time of the question, if there is one. */
  readonly leads: number | undefined;
  /** The initial votes of the LOOKING servers. */
  readonly votes: readonly Vote[];
  /**
   * The servers whose votes were better than the new leader's but did not arrive in time. Undefined if the new leader
   * is not yet LOOKING at the time of the question.
   */
  readonly unheard: readonly number[] | undefined;
}

/** Asks how many votes a leader needs. */
export interface NeededQuestion extends Asked<number> {
  readonly kind: "needed";
  readonly voters: number;
  readonly up: number;
}

export type DecisionTiming = "at-once" | "after-wait" | "all-voted";

/** Asks when a server that has a quorum makes its decision. */
export interface DecisionQuestion extends Asked<DecisionTiming> {
  readonly kind: "decision";
  readonly sid: number;
  readonly leader: number;
  readonly support: Support;
  /** The number of voting servers. */
  readonly voters: number;
  readonly waitMs: number;
}

/** Asks which epoch a new leader starts. */
export interface EpochQuestion extends Asked<number> {
  readonly kind: "epoch";
  readonly leader: number;
  /** The highest epoch that the leader or its followers had accepted before. */
  readonly accepted: number;
}

/** Asks for a server's election epoch after it has changed its vote or joined a newer election. */
export interface ClockQuestion extends Asked<number> {
  readonly kind: "clock";
  readonly sid: number;
  /** The server's election epoch before it became LOOKING. */
  readonly was: number;
  readonly changes: number;
  /** The newer election epoch that the server received, and its sender. Undefined if the server received none. */
  readonly newer: { readonly sid: number; readonly electionEpoch: number } | undefined;
}

/**
 * What happens to a learner's data during synchronization. The learner `gets` the missing writes, `copies` a snapshot,
 * `drops` the writes that the leader lacks, `keeps` its data unchanged, or `gives` its writes to the leader.
 */
export type LearnerDataOutcome = "gets" | "copies" | "drops" | "keeps" | "gives";

export interface DataQuestion extends Asked<LearnerDataOutcome> {
  readonly kind: "data";
  readonly sid: number;
  readonly leader: number;
  readonly zxid: bigint;
  readonly leaderZxid: bigint;
}

/** A quiz question about a leader failure: what is the newest write that survives? */
export interface LastWriteQuestion extends Asked<bigint> {
  readonly kind: "last-write";
  readonly failed: number;
  readonly leader: number;
  readonly writes: readonly { readonly sid: number; readonly zxid: bigint }[];
}

export type Question =
  | VoteQuestion
  | LeaderQuestion
  | NeededQuestion
  | DecisionQuestion
  | EpochQuestion
  | ClockQuestion
  | DataQuestion
  | LastWriteQuestion;

/**
 * Builds up to four distinct choices for a quiz question: the right value, and values that misconceptions lead to. The
 * choices are sorted by `order`. Returns undefined if there is no wrong value.
 *
 * @param wrong pairs of a misconception and its value; the value is undefined if the misconception does not apply
 */
export function buildChoices<Value>(
  right: Value,
  wrong: readonly (readonly [Mistake, Value | undefined])[],
  order: (a: Value, b: Value) => number,
): Choice<Value>[] | undefined {
  const choices: Choice<Value>[] = [{ value: right }];
  for (const [mistake, value] of wrong) {
    if (value === undefined || choices.some((choice) => order(choice.value, value) === 0)) continue;
    choices.push({ value, mistake });
  }
  return choices.length < 2 ? undefined : choices.slice(0, maxChoices).sort((a, b) => order(a.value, b.value));
}

const maxChoices = 4;
