import type { ScenarioFlags } from "../../core/scenario/flags/parse-flags.ts";
import type { Mistake, Question } from "../quiz/questions.ts";
import type { MythId } from "../rules-and-glossary/myths.ts";

export type LessonQuiz =
  | {
      readonly election: string | ScenarioFlags;
      readonly kinds: readonly Question["kind"][];
      readonly mistake?: Mistake;
    }
  | { readonly myth: MythId };

interface Lesson {
  /** The name of the built-in scenario that the lesson shows. */
  readonly shows: string;
  /** The one step to show, if the whole table does not fit on a screen. */
  readonly step?: number;
  /** The arguments of a zk-elect command that shows more. */
  readonly more: string;
  readonly asks: readonly LessonQuiz[];
  /** The letter of the right answer to each question. */
  readonly answers: string;
}

const leaderFails: ScenarioFlags = {
  servers: "5",
  zxid: "7,9,9,8,8",
  epoch: "1",
  leader: "2",
  steps: [{ flag: "fail", text: "2" }],
};

/** In teaching order. Do not rename one, because saved progress refers to it by its key. */
export const lessons = {
  majority: {
    shows: "no-quorum",
    more: "simulate partition",
    asks: [
      { election: "four-servers", kinds: ["needed"] },
      { election: { servers: "3", steps: [{ flag: "start", text: "1" }] }, kinds: ["leader"] },
    ],
    answers: "cb",
  },
  vote: {
    shows: "five-server-zxid-wins",
    more: "explain five-server-zxid-wins --why-not 5",
    asks: [
      { election: "three-server-same-zxid", kinds: ["vote"] },
      { election: "three-server-leader-fails", kinds: ["vote"] },
    ],
    answers: "ab",
  },
  rounds: {
    shows: "five-server-restart",
    more: "simulate --play",
    asks: [{ election: leaderFails, kinds: ["leader", "vote", "needed"] }],
    answers: "aab",
  },
  start: {
    shows: "five-server-cold-start",
    more: "explain five-server-cold-start",
    asks: [
      { election: "three-server-first-pair", kinds: ["leader"] },
      { election: "late-joiner", kinds: ["leader"], mistake: "takeover" },
    ],
    answers: "ba",
  },
  epoch: {
    shows: "old-epoch-loses",
    more: "rules epoch",
    asks: [
      { election: "epoch-beats-zxid", kinds: ["leader"] },
      { election: "higher-clock-loses", kinds: ["leader", "clock"] },
    ],
    answers: "acb",
  },
  wait: {
    shows: "better-vote-in-time",
    more: "simulate late-vote",
    asks: [
      { election: "five-server-restart", kinds: ["decision"] },
      { election: "late-vote", kinds: ["leader"] },
    ],
    answers: "ca",
  },
  return: {
    shows: "deposed-leader",
    more: "simulate deposed-leader-late",
    asks: [{ election: "late-joiner", kinds: ["data"] }, { myth: "every-failure-elects" }],
    answers: "ab",
  },
  serving: {
    shows: "far-behind",
    more: "simulate far-behind --phases",
    asks: [{ election: "five-server-restart", kinds: ["epoch", "data"] }],
    answers: "bc",
  },
  writes: {
    shows: "leader-fails-before-commit",
    more: "explain leader-fails-before-commit",
    asks: [{ election: "leader-fails-while-committing", kinds: ["last-write"] }, { myth: "minority-writes-go" }],
    answers: "ab",
  },
  pause: {
    shows: "paused-leader",
    more: "explain paused-leader",
    asks: [{ election: "partition", kinds: ["leader"] }, { myth: "last-one-goes-on" }],
    answers: "ca",
  },
  java: {
    shows: "five-server-restart",
    more: "rules --source",
    asks: [{ myth: "held-vote-stays" }, { myth: "result-is-sent" }, { myth: "read-only" }],
    answers: "baa",
  },
  others: {
    shows: "raft-leader-fails",
    more: "compare five-server-restart",
    asks: [{ myth: "only-candidates" }, { myth: "kafka-no-split-brain" }, { myth: "offline-preferred" }],
    answers: "bab",
  },
  logs: {
    shows: "five-server-restart",
    more: "help diagnose",
    asks: [{ myth: "round-is-epoch" }, { myth: "id-in-zoo-cfg" }],
    answers: "ba",
  },
  live: {
    shows: "five-server-zxid-wins",
    more: "help lab",
    asks: [{ myth: "reported-leader-commits" }, { myth: "same-winner-always" }],
    answers: "ab",
  },
  guarantee: {
    shows: "two-elected",
    more: "check",
    asks: [{ myth: "only-one-elected" }, { myth: "both-leaders-commit" }],
    answers: "ba",
  },
  resize: {
    shows: "grow-badly",
    step: 6,
    more: "simulate grow-one-at-a-time",
    asks: [{ myth: "any-resize-order" }, { myth: "leader-last-is-safe" }],
    answers: "ba",
  },
} as const satisfies Record<string, Lesson>;

export type LessonId = keyof typeof lessons;
export const lessonIds = Object.keys(lessons) as readonly LessonId[];

export function getLesson(id: LessonId): Lesson {
  return lessons[id];
}
