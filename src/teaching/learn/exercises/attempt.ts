import { electionTableMessagesOf } from "../../../core/messages/translations.ts";
import { type Block, isEssential } from "../../../core/render/document.ts";
import type { Style } from "../../../core/render/style.ts";
import type { ScenarioFlags, StepFlag } from "../../../core/scenario/flags/parse-flags.ts";
import type { ZooKeeperView } from "../../../core/trace/trace-view.ts";
import { ownVoteAt } from "../../../core/writes/own-votes.ts";
import type { LessonRunner } from "../build-screens.ts";
import { type Exercise, scenarioAfter } from "./exercises.ts";
import { judge, type Verdict } from "./judge.ts";

/** An exercise with the steps that the learner has typed so far. */
export interface Attempt {
  readonly scenario: ScenarioFlags;
  readonly verdict: Verdict;
  /** The steps of the run, including those of the setup. */
  readonly stepCount: number;
  /** Each server's epoch after the last step, if the exercise shows them. */
  readonly epochs: readonly number[] | undefined;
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
  const { header, events } = view.trace;
  const epochs =
    exercise.showsEpochs && header.cluster.servers.map(({ sid }) => ownVoteAt(view, sid, events.length).peerEpoch);
  return { scenario, verdict: judge(exercise, view), stepCount: view.steps.length, epochs, previous };
}

/** One new step gets its rows and their notes. Otherwise the whole table leaves room only for the essential notes. */
export async function renderAttempt(attempt: Attempt, style: Style, runner: LessonRunner): Promise<Block[]> {
  const { scenario, stepCount, previous } = attempt;
  const messages = electionTableMessagesOf(style.messages.language);
  const isOneStep = previous?.stepCount === stepCount - 1;
  const blocks = await runner.render({ scenario, ...(isOneStep && { step: stepCount }) }, style);
  const table = blocks.find((block) => block.kind === "election-table");
  if (!table) throw new Error("no election table for an exercise");
  const allNotes = blocks.slice(blocks.indexOf(table) + 1);
  const notes = isOneStep ? allNotes : allNotes.filter(isEssential).map(({ text }) => toEssentialNote(text));

  const rows = [...table.electionTable.rows];
  // A server that is off shows no vote, but the learner needs its zxid to choose the next one.
  const zxids = scenario.zxid?.split(",") ?? [];
  if (zxids.length > 1 && attempt.verdict.leader === null) {
    rows.unshift({ label: messages.zxid, cells: zxids.map((text) => ({ text })) });
  }
  if (attempt.epochs) {
    const cells = attempt.epochs.map((epoch) => ({ text: String(epoch) }));
    const lastStates = rows.findLastIndex((row) => row.cells.length > 0);
    rows.splice(lastStates + 1, 0, { label: messages.epoch, isIndented: true, cells });
    const { leader } = attempt.verdict;
    const epoch = Math.max(...attempt.epochs);
    const isNewEpoch = leader !== null && previous?.epochs && epoch > Math.max(...previous.epochs);
    if (isNewEpoch) notes.push(toEssentialNote(messages.beginsEpoch(leader, epoch)));
  }
  return [{ ...table, electionTable: { ...table.electionTable, rows } }, ...notes];
}

function toEssentialNote(text: string): Block {
  return { kind: "line", text, isEssential: true };
}
