import type { Block } from "../../../core/render/document.ts";
import type { Style } from "../../../core/render/style.ts";
import type { ScenarioFlags, StepFlag } from "../../../core/scenario/flags/parse-flags.ts";
import type { ZooKeeperView } from "../../../core/trace/trace-view.ts";
import type { LessonRunner } from "../build-screens.ts";
import { type Exercise, scenarioAfter } from "./exercises.ts";
import { judge, type Verdict } from "./judge.ts";

/** An exercise with the steps that the learner has typed so far. */
export interface Attempt {
  readonly scenario: ScenarioFlags;
  readonly verdict: Verdict;
  /** The steps of the run, including those of the setup. */
  readonly stepCount: number;
  readonly previous: Attempt | undefined;
}

/** Throws an InputError if a step is malformed or impossible. */
export async function makeAttempt(
  exercise: Exercise,
  steps: readonly StepFlag[],
  runner: LessonRunner,
  previous?: Attempt,
): Promise<Attempt> {
  const scenario = scenarioAfter(exercise, [...(previous?.scenario.laterSteps ?? []), ...steps]);
  const view = (await runner.view(scenario)) as ZooKeeperView;
  return { scenario, verdict: judge(exercise, view), stepCount: view.steps.length, previous };
}

/** One new step gets its rows and their notes. Otherwise the whole table is shown, and leaves no room for notes. */
export async function renderAttempt(attempt: Attempt, style: Style, runner: LessonRunner): Promise<Block[]> {
  const { scenario, stepCount, previous } = attempt;
  const isOneStep = previous?.stepCount === stepCount - 1;
  const blocks = await runner.render({ scenario, ...(isOneStep && { step: stepCount }) }, style);
  const table = blocks.find((block) => block.kind === "election-table");
  if (!table) throw new Error("no election table for an exercise");
  const notes = isOneStep ? blocks.slice(blocks.indexOf(table) + 1) : [];

  // A server that is off shows no vote, but the learner needs its zxid to choose the next one.
  const zxids = scenario.zxid?.split(",") ?? [];
  if (zxids.length <= 1 || attempt.verdict.leader !== null) return [table, ...notes];
  const rows = [{ label: "zxid", cells: zxids.map((text) => ({ text })) }, ...table.electionTable.rows];
  return [{ ...table, electionTable: { ...table.electionTable, rows } }, ...notes];
}
