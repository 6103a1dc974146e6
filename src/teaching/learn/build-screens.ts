import type { TableOptions } from "../../core/protocol-service.ts";
import type { Animations } from "../../core/render/animation.ts";
import type { Block } from "../../core/render/document.ts";
import type { Style } from "../../core/render/style.ts";
import type { Cluster } from "../../core/scenario/model/cluster.ts";
import type { TraceView } from "../../core/trace/trace-view.ts";
import { sourceTourMessagesOf } from "../../core/views/source-tour/render.ts";
import { branchSteps } from "../../core/views/source-tour/stops.ts";
import type { TextFigure } from "../html-export/page-data.ts";
import { exerciseMessagesOf, screenMessagesOf } from "../translations.ts";
import type { ExerciseText } from "./exercises/exercises.en.ts";
import { type Exercise, getExercise, hasExercise } from "./exercises/exercises.ts";
import { getLesson, type LessonId } from "./lessons.ts";
import { getScreenPlan, type LessonScenario, type ScreenId, type ScreenRun } from "./screens.ts";

/** Simulates the scenarios of the lessons, which may be of any protocol. */
export interface LessonRunner {
  clusterOf(scenario: LessonScenario): Promise<Cluster>;
  view(scenario: LessonScenario): Promise<TraceView>;
  /** What `simulate` prints. */
  render(run: ScreenRun & Pick<TableOptions, "isLive">, style: Style): Promise<readonly Block[]>;
  animate(scenario: LessonScenario): Promise<Animations>;
}

type TableBlock = Extract<Block, { kind: "election-table" }>;

export type ScreenFigure =
  { readonly kind: "run"; readonly scenario: LessonScenario; readonly table: TableBlock } | TextFigure;

export type LessonExercise = Exercise & ExerciseText;

export interface LessonScreen {
  readonly id: ScreenId;
  readonly title: string;
  /** Commands are in backticks. */
  readonly paragraphs: readonly string[];
  readonly figure: ScreenFigure;
  /** It follows on a screen of its own. */
  readonly exercise: LessonExercise | undefined;
}

export async function buildScreens(lesson: LessonId, style: Style, runner: LessonRunner): Promise<LessonScreen[]> {
  const { language } = style.messages;
  const screens: LessonScreen[] = [];
  for (const id of getLesson(lesson).screens) {
    const { title, paragraphs } = screenMessagesOf(language)[id];
    screens.push({
      id,
      title,
      paragraphs,
      figure: await buildFigure(id, style, runner),
      exercise: hasExercise(id) ? { ...getExercise(id), ...exerciseMessagesOf(language)[id] } : undefined,
    });
  }
  return screens;
}

async function buildFigure(id: ScreenId, style: Style, runner: LessonRunner): Promise<ScreenFigure> {
  const { language } = style.messages;
  const { run, source } = getScreenPlan(id);
  const { notes = [], excerpt } = screenMessagesOf(language)[id];
  if (run) {
    // The legend and the notes of `simulate` are left out, because they use terms of later lessons.
    const table = (await runner.render(run, style)).find((block) => block.kind === "election-table");
    if (!table) throw new Error(`no election table for screen ${id}`);
    return { kind: "run", scenario: run.scenario, table: addNotes(table, notes, run) };
  }
  if (source) {
    const { loopNote, branches } = sourceTourMessagesOf(language);
    const stops = source.map((branch) => ({ line: branchSteps[branch].line, text: branches[branch] }));
    return { kind: "source", caption: loopNote, stops };
  }
  if (!excerpt) throw new Error(`no figure for screen ${id}`);
  return { kind: "excerpt", lines: excerpt };
}

function addNotes(block: TableBlock, notes: readonly string[], { notesBeforeLastStep }: ScreenRun): TableBlock {
  const { rows } = block.electionTable;
  const position = notesBeforeLastStep ? rows.findLastIndex(({ isIndented }) => !isIndented) : rows.length;
  const noteRows = notes.map((label) => ({ label, isIndented: true, cells: [] }));
  return { ...block, electionTable: { ...block.electionTable, rows: rows.toSpliced(position, 0, ...noteRows) } };
}
