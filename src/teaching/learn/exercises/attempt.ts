import { type Block, isEssential } from "../../../core/render/document.ts";
import { showsData, showsStates } from "../../../core/render/election-table/table.ts";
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

/** One new step gets its rows and their notes. Otherwise the whole table leaves room only for the essential notes. */
export async function renderAttempt(
  { goal }: Exercise,
  attempt: Attempt,
  style: Style,
  runner: LessonRunner,
): Promise<Block[]> {
  const { scenario, stepCount, previous } = attempt;
  // Servers with different member lists can vote without end, and their rounds would fill several screens.
  const isOneStep = previous?.stepCount === stepCount - 1 && goal !== "two-leaders";
  const blocks = await runner.render({ scenario, isLive: true, ...(isOneStep && { step: stepCount }) }, style);
  const table = blocks.find((block) => block.kind === "election-table");
  if (!table) throw new Error("no election table for an exercise");
  const allNotes = blocks.slice(blocks.indexOf(table) + 1);
  const notes = isOneStep ? allNotes : allNotes.filter(isEssential).map(({ text }) => toEssentialNote(text));

  const { electionTable } = table;
  const current = attempt.verdict.state === "open" ? electionTable.current?.at(-1) : undefined;
  if (!current) return [table, ...notes];

  // The current values take the place of the last rows of zxids and epochs.
  const lastStates = electionTable.rows.findLastIndex(showsStates);
  const rows = electionTable.rows.filter((row, at) => at <= lastStates || !showsData(row));
  const newValues = [current.epochNote, current.zxidNote].filter((text) => text !== undefined).map(toEssentialNote);
  return [{ ...table, electionTable: { ...electionTable, rows: [...rows, ...current.rows] } }, ...notes, ...newValues];
}

function toEssentialNote(text: string): Block {
  return { kind: "line", text, isEssential: true };
}
