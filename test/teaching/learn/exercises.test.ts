import { describe, expect, test } from "vitest";
import { InputError } from "../../../src/core/errors/input-error.ts";
import type { StepFlag } from "../../../src/core/scenario/flags/parse-flags.ts";
import { viewOf } from "../../../src/core/trace/trace-view.ts";
import { toDescription } from "../../../src/teaching/learn/build-lesson.ts";
import { type ExerciseId, getExercise, scenarioAfter } from "../../../src/teaching/learn/exercises/exercises.ts";
import { judge, type Verdict } from "../../../src/teaching/learn/exercises/judge.ts";
import { simulateScenario } from "../../../src/teaching/quiz/generate.ts";
import { exerciseMessagesOf, verdictMessagesOf } from "../../../src/teaching/translations.ts";
import { sampleEach, slowTest } from "../../support/tiers.ts";

function attempt(id: ExerciseId, steps: readonly StepFlag[]): Verdict {
  const exercise = getExercise(id);
  return judge(exercise, viewOf(simulateScenario(toDescription(scenarioAfter(exercise, steps)))));
}

function toSteps(written: string): StepFlag[] {
  return written.split("; ").map((step) => {
    const [flag, text] = step.split(" ");
    return { flag, text } as StepFlag;
  });
}

const say = (id: ExerciseId, written: string) => verdictMessagesOf("en").describeVerdict(attempt(id, toSteps(written)));

function listAllowedSteps(id: ExerciseId): StepFlag[] {
  const { setup, allowed } = getExercise(id);
  const sids = Array.from({ length: Number(setup.servers) }, (_, index) => index + 1);
  const side = (bits: number) => sids.filter((sid) => bits & (1 << (sid - 1)));
  const splits = Array.from({ length: 2 ** (sids.length - 1) - 1 }, (_, index) => index + 1);
  const values = {
    fail: sids,
    start: sids,
    write: [1],
    partition: splits.map((bits) => `${side(bits)}/${side(~bits)}`),
  };
  return allowed.flatMap((flag) => values[flag].map((value) => ({ flag, text: String(value) })));
}

/** Every sequence of at most `length` possible steps. */
function* explore(id: ExerciseId, length: number, steps: readonly StepFlag[] = []): Generator<[string, Verdict]> {
  let verdict: Verdict;
  try {
    verdict = attempt(id, steps);
  } catch (error) {
    if (error instanceof InputError) return;
    throw error;
  }
  if (verdict.state === "refused") return;
  yield [steps.map(({ flag, text }) => `${flag} ${text}`).join("; "), verdict];
  if (steps.length === length) return;
  for (const step of listAllowedSteps(id)) yield* explore(id, length, [...steps, step]);
}

const obviousAttempts: Record<ExerciseId, [steps: string, verdict: string]> = {
  noMajority: ["fail 1; fail 2", "S5 leads."],
  newerData: ["start 1; start 5", "S5 beat S2: they had the same data, so the higher sid won."],
  whenElections: ["fail 3; start 3; fail 2", "S1 never lost its majority"],
  startOrder: ["start 2; start 3; start 4; start 5", "S3 leads, and S4 was not running in time"],
  observers: ["fail 1; fail 2; fail 4", "too few voters are running (1 of 3)"],
  epochFirst: ["fail 2; fail 3; start 3", "S3 beat S1: they had the same data"],
  tooLate: ["start 1; start 3; start 2; start 5", "S3 beat S4, because it had the higher zxid (9 > 8)."],
  followerReturns: ["fail 1; start 3", "S2 beat S3, because it had the higher zxid (1:9 > 1:8)."],
  confirmedSurvives: ["write 1; start 2; fail 3", "S2 beat S1: they had the same data"],
  splitBrain: ["partition 1,2,3,4/5", "S4 beat S3: they had the same data"],
  consistencyFirst: ["fail 5; partition 1,2,3/4,5", "S3 leads a majority, so the service goes on."],
  growByTwo: ["partition 1,2,3/4,5", "Only S3 leads."],
};

describe.each(Object.keys(obviousAttempts) as ExerciseId[])("the exercise after %s", (id) => {
  const { solution, goal } = getExercise(id);
  const leaders = goal === "two-leaders" ? [3, 5] : [goal.leader].filter((sid) => sid !== null);

  test("is solved by its solution", () => {
    expect(attempt(id, solution)).toEqual({ state: "solved", stepsUsed: solution.length, leaders });
  });

  test("is not solved by the obvious attempt, and says why", () => {
    const [steps, verdict] = obviousAttempts[id];
    expect(say(id, steps)).toContain(verdict);
    expect(say(id, steps)).not.toContain("Solved");
  });

  slowTest("has no shorter solution, unless its task is to start or crash a number of servers", () => {
    const verdicts = [...explore(id, solution.length - 1)].map(([, verdict]) => verdict);
    const countsServers = /^(?:Start the other four|Crash three)/.test(exerciseMessagesOf("en")[id].task);
    expect(verdicts.some((verdict) => verdict.leaders.join() === leaders.join())).toBe(countsServers);
    expect(new Set(verdicts.map(({ state }) => state))).toEqual(new Set(["open"]));
  });
});

sampleEach<[ExerciseId, string, string]>([
  ["noMajority", "fail 2,3,4", "Solved!"],
  ["noMajority", "fail 1,2,3,4", "You have only 3 steps."],
  ["noMajority", "fail 5", "S5 must keep running."],
  ["noMajority", "partition 5", "Here you can only crash a server."],
  ["epochFirst", "stop 3; stop 2; restart 3", "Solved!"],
  ["whenElections", "fail 2; start 2; fail 3", "S1 never lost its majority"],
  ["confirmedSurvives", "fail 3; write 1", "A write needs a leader"],
  ["splitBrain", "partition 4,5", "Solved!"],
  ["splitBrain", "partition 3,5", "S3 is cut off from the majority."],
  ["consistencyFirst", "partition 1,2/3,4/5", "Make two sides"],
  ["consistencyFirst", "partition 1,2; partition 2,3", "already split"],
  ["consistencyFirst", "fail 1; partition 2,3/4,5", "Solved!"],
])("after %s, the steps %s get: %s", (id, steps, verdict) => {
  expect(say(id, steps)).toContain(verdict);
});

test("a server that was off during the election is not said to be beaten", () => {
  expect(say("startOrder", "start 2; start 5; start 3; start 4")).toContain("S4 was not running in time");
});

slowTest("in every order of starts, S4 is said to be beaten only if it was among the first three", () => {
  const misses = [...explore("startOrder", 4)].filter(([, { state }]) => state === "missed");
  expect(misses).toHaveLength(16);
  for (const [steps] of misses) {
    const isInTime = steps.split("; ").indexOf("start 4") < 2;
    expect(say("startOrder", steps), steps).toContain(isInTime ? "S5 beat S4" : "S4 was not running in time");
  }
});

slowTest("of all splits, the judge accepts those after which two servers are LEADING, and names who leads", () => {
  const solutions = listAllowedSteps("growByTwo").filter((split) => {
    const { result } = simulateScenario(toDescription(scenarioAfter(getExercise("growByTwo"), [split])));
    const leading = result?.servers.filter(({ state }) => state === "LEADING").map(({ sid }) => `S${sid}`) ?? [];
    const verdicts = [
      "Not solved. There is no leader.",
      `Only ${leading} leads.`,
      `Solved! ${leading.join(" and ")} lead.`,
    ];
    expect(say("growByTwo", `partition ${split.text}`)).toContain(verdicts[leading.length]);
    return leading.length === 2;
  });
  expect(solutions).toEqual([{ flag: "partition", text: "2,3/1,4,5" }]);
});

test("a write that reaches only some servers, as a shared link may have, is refused", () => {
  const data = { servers: 3, leader: 3, steps: [{ fail: [2] }, { write: { n: 1, reach: [] } }] };
  const view = viewOf(simulateScenario(toDescription({ data })));
  expect(judge(getExercise("confirmedSurvives"), view).state).toBe("refused");
});
