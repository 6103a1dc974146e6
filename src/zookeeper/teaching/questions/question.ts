/**
 * Questions about an election, made from its trace: plain data, no words. The right choice is what the trace says; every
 * other one is what a wrong rule makes of the same events, and names that mistake.
 */

import type { Support } from "../../../trace/cluster/quorum.ts";
import type { Vote } from "../../../trace/format/events.ts";

/** A built-in scenario whose run refutes each mistake. */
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

/** `mistake`: the wrong rule that leads to it; the right one has none. */
export interface Choice<Value> {
  readonly value: Value;
  readonly mistake?: Mistake;
}

interface Asked<Value> {
  readonly choices: readonly Choice<Value>[];
  /** Into the events of the trace: what comes before may be shown, what comes from there on would give it away. */
  readonly before: number;
  /** The lines of the trace that prove the answer. */
  readonly lines: readonly number[];
}

/** A vote that comes from another server. */
export interface IncomingVote {
  readonly from: number;
  readonly vote: Vote;
  readonly electionEpoch: number;
}

/** What does a server vote after it has heard others? */
export interface VoteQuestion extends Asked<Vote> {
  readonly kind: "vote";
  readonly sid: number;
  /** Its first vote, for itself, and the one that it holds. */
  readonly initial: Vote;
  readonly holds: Vote;
  readonly electionEpoch: number;
  /** More than half hold its vote already. */
  readonly hasQuorum: boolean;
  readonly heard: readonly IncomingVote[];
}

/** Who leads when everything has come to rest? */
export interface LeaderQuestion extends Asked<number | null> {
  readonly kind: "leader";
  /** Who leads when it is asked. */
  readonly leads: number | undefined;
  /** The first votes of those who look for one. */
  readonly votes: readonly Vote[];
  /** Who had a better vote than the new leader, and was not heard in time; undefined where that one begins to look only later. */
  readonly unheard: readonly number[] | undefined;
}

/** How many votes are needed? */
export interface NeededQuestion extends Asked<number> {
  readonly kind: "needed";
  readonly voters: number;
  readonly up: number;
}

export type DecisionTiming = "at-once" | "after-wait" | "all-voted";

/** When does a server decide that counts enough votes? */
export interface DecisionQuestion extends Asked<DecisionTiming> {
  readonly kind: "decision";
  readonly sid: number;
  readonly leader: number;
  readonly support: Support;
  /** How many servers have a vote. */
  readonly voters: number;
  readonly waitMs: number;
}

/** Which epoch does a new leader begin? */
export interface EpochQuestion extends Asked<number> {
  readonly kind: "epoch";
  readonly leader: number;
  /** The highest epoch that those who follow have accepted before. */
  readonly accepted: number;
}

/** In which election is a server that has changed its vote, or heard of a newer one? */
export interface ClockQuestion extends Asked<number> {
  readonly kind: "clock";
  readonly sid: number;
  /** Its clock before it began to look. */
  readonly was: number;
  readonly changes: number;
  /** Whose newer election it heard of. */
  readonly newer: { readonly sid: number; readonly electionEpoch: number } | undefined;
}

/** What becomes of a learner's data: it gets what it lacks, or a copy of all; it drops what the leader lacks, keeps it, or gives it to the leader. */
export type LearnerDataOutcome = "gets" | "copies" | "drops" | "keeps" | "gives";

export interface DataQuestion extends Asked<LearnerDataOutcome> {
  readonly kind: "data";
  readonly sid: number;
  readonly leader: number;
  readonly zxid: bigint;
  readonly leaderZxid: bigint;
}

/** Which write is the last one that is left of those that servers had when the leader failed? */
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
 * The right value and what the wrong rules come to, each value once, in an order that does not tell which is right.
 * Undefined where every wrong rule is right for once: then there is nothing to ask.
 *
 * @param wrong undefined: the rule has nothing to say here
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
  return choices.length < 2 ? undefined : choices.slice(0, mostChoices).sort((a, b) => order(a.value, b.value));
}

const mostChoices = 4;
