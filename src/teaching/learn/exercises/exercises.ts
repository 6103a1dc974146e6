import type { ScenarioFlags, StepFlag } from "../../../core/scenario/flags/parse-flags.ts";
import type { ScreenId } from "../screens.ts";
import { fail, members, partition, start, write } from "../steps.ts";

/** `start` also brings a crashed server back, and `partition` makes two sides. */
export type AllowedStep = "fail" | "start" | "write" | "partition";

/** Any allowed steps that reach the goal are right. A goal must not depend on timing, or on a later lesson. */
export interface Exercise {
  /** Each of its step flags must make exactly one step, except `members`, which makes none. */
  readonly setup: ScenarioFlags;
  /** Who must lead after the last step. Null means that the service must stop. */
  readonly goal: { readonly leader: number | null } | "two-leaders";
  readonly allowed: readonly AllowedStep[];
  /** The server that must not be crashed. */
  readonly spared?: number;
  /** A shortest one. The learner has as many steps as it has. */
  readonly solution: readonly StepFlag[];
}

/** By the screen that each follows. */
const exercises = {
  noMajority: {
    setup: { servers: "5", epoch: "1", leader: "5" },
    goal: { leader: null },
    allowed: ["fail"],
    spared: 5,
    solution: [fail("1"), fail("2"), fail("3")],
  },
  newerData: {
    setup: { servers: "5", zxid: "7,8,7,9,8", epoch: "1", steps: [start("2")] },
    goal: { leader: 2 },
    allowed: ["start"],
    solution: [start("1"), start("3")],
  },
  whenElections: {
    setup: { servers: "3", zxid: "8", epoch: "1", leader: "1" },
    goal: { leader: 3 },
    allowed: ["fail", "start"],
    spared: 1,
    solution: [fail("2"), fail("3"), start("3")],
  },
  startOrder: {
    setup: { servers: "5", steps: [start("1")] },
    goal: { leader: 4 },
    allowed: ["start"],
    solution: [start("2"), start("4"), start("3"), start("5")],
  },
  observers: {
    setup: { servers: "5", observers: "4,5", epoch: "1", leader: "3" },
    goal: { leader: 3 },
    allowed: ["fail"],
    solution: [fail("4"), fail("5"), fail("1")],
  },
  epochFirst: {
    setup: { servers: "3", zxid: "1:8", leader: "3" },
    goal: { leader: 1 },
    allowed: ["fail", "start"],
    solution: [fail("3"), fail("2"), start("3")],
  },
  tooLate: {
    setup: { servers: "5", zxid: "8,8,9,8,9", epoch: "1", steps: [start("4")] },
    goal: { leader: 4 },
    allowed: ["start"],
    solution: [start("1"), start("2"), start("3"), start("5")],
  },
  followerReturns: {
    setup: { servers: "3", zxid: "1:8", leader: "1", steps: [fail("3"), write(1)] },
    goal: { leader: 3 },
    allowed: ["fail", "start"],
    solution: [start("3"), fail("1")],
  },
  confirmedSurvives: {
    setup: { servers: "3", zxid: "1:8", leader: "3", steps: [fail("2")] },
    goal: { leader: 1 },
    allowed: ["fail", "start", "write"],
    solution: [write(1), fail("3"), start("2")],
  },
  splitBrain: {
    setup: { servers: "5", epoch: "1", leader: "5" },
    goal: { leader: 3 },
    allowed: ["partition"],
    solution: [partition("1,2,3/4,5")],
  },
  consistencyFirst: {
    setup: { servers: "5", epoch: "1", leader: "5" },
    goal: { leader: null },
    allowed: ["fail", "partition"],
    solution: [fail("1"), partition("1,2,3/4,5")],
  },
  growByTwo: {
    setup: {
      servers: "5",
      steps: [members("1,2,3"), start("1+2+3"), members("1,2,3,4,5"), start("4+5"), fail("1"), start("1")],
    },
    goal: "two-leaders",
    // On the page, a restarted server would keep its old list.
    allowed: ["partition"],
    solution: [partition("2,3/1,4,5")],
  },
} as const satisfies { readonly [Id in ScreenId]?: Exercise };

export type ExerciseId = keyof typeof exercises;

export function hasExercise(screen: ScreenId): screen is ExerciseId {
  return screen in exercises;
}

export function getExercise(id: ExerciseId): Exercise {
  return exercises[id];
}

/** The setup, continued as by `--then`. */
export function scenarioAfter({ setup }: Exercise, steps: readonly StepFlag[]): ScenarioFlags {
  return steps.length === 0 ? setup : { ...setup, laterSteps: steps };
}

export function countSetupSteps({ setup }: Exercise): number {
  return setup.steps?.filter(({ flag }) => flag !== "members").length ?? 0;
}
