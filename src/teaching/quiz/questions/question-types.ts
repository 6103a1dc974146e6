/**
 * Quiz questions as data, before translation. The right choice comes from the trace. Each wrong choice is what a
 * misconception, such as "the highest sid always wins", would predict.
 */

import type { Support } from "../../../trace/cluster/quorum.ts";
import type { Vote } from "../../../trace/format/events.ts";

/** For each misconception in the quiz, a built-in scenario that disproves it. */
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

/** One choice of a quiz question. A wrong choice has a `mistake`: the misconception that leads to it. */
export interface Choice<Value> {
  readonly value: Value;
  readonly mistake?: Mistake;
}

interface Asked<Value> {
  readonly choices: readonly Choice<Value>[];
  /** A quiz question shows only the trace events before this index. Later events would reveal the answer. */
  readonly before: number;
  /** The lines of the trace that prove the answer. */
  readonly lines: readonly number[];
}

export interface IncomingVote {
  readonly from: number;
  readonly vote: Vote;
  readonly electionEpoch: number;
}

/** Asks what a server votes for after it has received some votes. */
export interface VoteQuestion extends Asked<Vote> {
  readonly kind: "vote";
  readonly sid: number;
  /** The first vote of the server in the quiz question, which is a vote for itself. */
  readonly initial: Vote;
  readonly holds: Vote;
  readonly electionEpoch: number;
  readonly hasQuorum: boolean;
  readonly heard: readonly IncomingVote[];
}

/** Asks which server leads at the end of a step. */
export interface LeaderQuestion extends Asked<number | null> {
  readonly kind: "leader";
  /** The sid of the leader at the moment when the quiz question is asked, if there is one. */
  readonly leads: number | undefined;
  /** The initial votes of the servers that are LOOKING in this quiz question. */
  readonly votes: readonly Vote[];
  /**
   * The sids of the LOOKING servers that had a better vote than the new leader, but lost anyway. For example, their
   * vote arrived too late. Undefined if none of the LOOKING servers became the leader.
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

/** A quiz question: a server has just counted a quorum of votes, so when does it choose its leader? */
export interface DecisionQuestion extends Asked<DecisionTiming> {
  readonly kind: "decision";
  readonly sid: number;
  readonly leader: number;
  readonly support: Support;
  readonly voters: number;
  readonly waitMs: number;
}

/** Asks which epoch a new leader starts. */
export interface EpochQuestion extends Asked<number> {
  readonly kind: "epoch";
  readonly leader: number;
  /**
   * The highest acceptedEpoch among the new leader and the servers that had connected to it when it chose its epoch.
   */
  readonly accepted: number;
}

/** A quiz question: what is a server's election epoch (logicalclock) after it has received some votes? */
export interface ClockQuestion extends Asked<number> {
  readonly kind: "clock";
  readonly sid: number;
  /** The server's election epoch before it became LOOKING. */
  readonly was: number;
  readonly changes: number;
  /**
   * Set if the server that the quiz asks about received a vote with a higher electionEpoch. Holds that electionEpoch
   * and the sender's sid.
   */
  readonly newer: { readonly sid: number; readonly electionEpoch: number } | undefined;
}

/**
 * What a learner does when it synchronizes with its leader, as a quiz choice:
 * - "gets": it receives the missing writes.
 * - "copies": it copies a snapshot.
 * - "drops": it deletes the writes that the leader lacks.
 * - "keeps": it leaves its data unchanged.
 * - "gives": it sends its writes to the leader.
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
 * Builds the choices of a quiz question: the right answer and up to three wrong ones, sorted by `order`. Returns
 * undefined if the right answer would be the only choice.
 *
 * @param wrong pairs of a false belief, such as "largest-sid", and the answer that it leads to. Undefined answers are
 *   skipped.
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
