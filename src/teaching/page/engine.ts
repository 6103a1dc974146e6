/** The simulator that runs in the browser. `entry.tsx` loads it. */

import { unlessRefused } from "../../core/errors/input-error.ts";
import { messages as values } from "../../core/errors/starting-values.en.ts";
import { messages as traditionalValues } from "../../core/errors/starting-values.zh-CN.ts" with {
  script: "traditional",
};
import { messages as simplifiedValues } from "../../core/errors/starting-values.zh-CN.ts";
import { messages as electionTable } from "../../core/messages/election-table.en.ts";
import { messages as traditionalElectionTable } from "../../core/messages/election-table.zh-CN.ts" with {
  script: "traditional",
};
import { messages as simplifiedElectionTable } from "../../core/messages/election-table.zh-CN.ts";
import type { Language } from "../../core/messages/languages.ts";
import { type Animation, holdPicture } from "../../core/render/animation.ts";
import { titleOf } from "../../core/render/headings.ts";
import { symbolsFor } from "../../core/render/style.ts";
import { flagsToArgv } from "../../core/scenario/flags/to-flags.ts";
import { serializeCluster } from "../../core/scenario/normalize/to-json.ts";
import { hasOwnLists } from "../../core/trace/cluster/member-lists.ts";
import { encodeLine } from "../../core/trace/format/encode-as-ndjson.ts";
import { TraceView } from "../../core/trace/trace-view.ts";
import { buildElectionAnimation } from "../../core/views/animation/animation.ts";
import { messages as animation } from "../../core/views/animation/messages.en.ts";
import { messages as traditionalAnimation } from "../../core/views/animation/messages.zh-CN.ts" with {
  script: "traditional",
};
import { messages as simplifiedAnimation } from "../../core/views/animation/messages.zh-CN.ts";
import { formatTask } from "../../core/views/election-table/blank/format-task.ts";
import { parseTask, planTask, runTask } from "../../core/views/election-table/blank/task.ts";
import { describeDecidingValues } from "../../core/views/election-table/notes/notes.ts";
import { buildResizeAnimation } from "../../core/views/resize/animation.ts";
import { messages as resize } from "../../core/views/resize/messages.en.ts";
import { messages as traditionalResize } from "../../core/views/resize/messages.zh-CN.ts" with {
  script: "traditional",
};
import { messages as simplifiedResize } from "../../core/views/resize/messages.zh-CN.ts";
import type { PageExercise } from "../html-export/page-data.ts";
import { countSetupSteps } from "../learn/exercises/exercises.ts";
import { judge, type Verdict } from "../learn/exercises/judge.ts";
import { messages as verdicts } from "../learn/exercises/verdicts.en.ts";
import { messages as traditionalVerdicts } from "../learn/exercises/verdicts.zh-CN.ts" with { script: "traditional" };
import { messages as simplifiedVerdicts } from "../learn/exercises/verdicts.zh-CN.ts";
import { drawOneElection } from "../random-election.ts";
import type { Change } from "./changes.ts";
import { clusterToYaml, runScenario, type SimulatedRun, type ValueFault } from "./edit-scenario.ts";
import type { OwnQuestion } from "./question/question.ts";
import { type Reading, readQuestion } from "./question/read-question.ts";
import { type WordedSheet, wordSheet } from "./sheet/word-sheet.ts";

export interface Run {
  /** Without those that could not be applied. */
  readonly changes: readonly Change[];
  readonly skipped: SimulatedRun["skipped"];
  animation(language: string): Animation;
  yaml(): string;
  trace(): string;
  /** Undefined if the run has no steps, or if its servers have their own member lists. */
  readonly sheet?: { task(): string | undefined; word(language: Language): WordedSheet };
  /** Set in an exercise. */
  readonly state?: Verdict["state"];
  /** Why the exercise, or the zxids and epochs, do not allow a requested change. */
  refusal?(language: string): string;
}

export interface Engine {
  /** Returns undefined if the scenario is invalid. */
  run(description: unknown, changes: readonly Change[], exercise?: PageExercise): Run | undefined;
  readQuestion(question: OwnQuestion): Reading;
  /** Returns the scenario of a task line, or undefined if it has none. */
  readTask(line: string): unknown;
  /** Returns the task line of `simulate --random`. */
  drawTask(seed: number): string;
}

/** Runs the scenario that the page shows, with these changes. */
export type Runner = (changes: readonly Change[]) => Run | undefined;

const english = { messages: electionTable, animationMessages: animation, resizeMessages: resize, verdicts, values };
type Catalogue = typeof english;
const catalogues: Readonly<Record<string, Catalogue>> = {
  "zh-CN": {
    messages: simplifiedElectionTable,
    animationMessages: simplifiedAnimation,
    resizeMessages: simplifiedResize,
    verdicts: simplifiedVerdicts,
    values: simplifiedValues,
  },
  "zh-TW": {
    messages: traditionalElectionTable,
    animationMessages: traditionalAnimation,
    resizeMessages: traditionalResize,
    verdicts: traditionalVerdicts,
    values: traditionalValues,
  },
};

const catalogueOf = (language: string) => catalogues[language] ?? english;

/** In an exercise, the learner's first step is number 1, and the steps of the setup have no number. */
function numberAfterSetup(catalogue: Catalogue, setupSteps: number): Catalogue {
  const { messages, resizeMessages } = catalogue;
  const renumber = (step: number | undefined) =>
    step !== undefined && step > setupSteps ? step - setupSteps : undefined;
  return {
    ...catalogue,
    messages: {
      ...messages,
      withStepNumber: (step, label) => (step > setupSteps ? messages.withStepNumber(step - setupSteps, label) : label),
      decidingValue: (value) => messages.decidingValue({ ...value, step: renumber(value.step) }),
    },
    resizeMessages: {
      ...resizeMessages,
      whySplit: (step, quorums) => resizeMessages.whySplit(renumber(step), quorums),
      risk: (step, lists) => resizeMessages.risk(renumber(step) ?? 0, lists),
    },
  };
}

const engine: Engine = {
  run(description, requested, exercise) {
    if (exercise) return runExercise(exercise, keepAppendedSteps(exercise, requested));
    const run = runScenario(description, requested);
    return run && present(run);
  },
  readQuestion,
  readTask: (line) =>
    unlessRefused(() => {
      const cluster = planTask(parseTask(line).description);
      // A link can hold a run that exceeds the simulator's limits.
      runTask(cluster);
      return serializeCluster(cluster);
    }),
  drawTask: (seed) => flagsToArgv(drawOneElection(seed), {}).join(" "),
};

/** A link can hold any change, but the judge sees only steps that wait for the end of the run. */
function keepAppendedSteps(exercise: PageExercise, changes: readonly Change[]): readonly Change[] {
  const setupSteps = countSetupSteps(exercise);
  const end = changes.findIndex(
    (change, index) => change.kind === "zxid" || change.at.ms !== undefined || change.at.steps !== setupSteps + index,
  );
  return end < 0 ? changes : changes.slice(0, end);
}

/** The animation begins where the setup ends, and gains a last scene with the verdict. */
function runExercise(exercise: PageExercise, steps: readonly Change[]): Run | undefined {
  const run = runScenario(exercise.description, steps);
  if (!run) return undefined;
  const view = new TraceView(run.trace());
  const verdict = judge(exercise, view);
  const describe = (language: string) => catalogueOf(language).verdicts.describeVerdict(verdict);
  if (verdict.state === "refused") {
    const before = runExercise(exercise, run.changes.slice(0, -1));
    return before && { ...before, refusal: describe };
  }
  const setupSteps = countSetupSteps(exercise);
  const wordingOf = (language: string) => numberAfterSetup(catalogueOf(language), setupSteps);
  const frame = (whole: Animation, language: string) => {
    const start = whole.scenes.findLast(({ moment }) => moment?.steps === setupSteps);
    if (!start) throw new Error("no scene shows the setup of the exercise");
    const played = whole.scenes.slice(whole.scenes.indexOf(start) + 1);
    // An exercise plays too fast for its captions to be read, so the last one repeats what explains the winner.
    const { messages } = wordingOf(language);
    const origins = describeDecidingValues(view, messages).filter(({ step }) => step === view.steps.length);
    const caption = messages.sentences([describe(language), ...origins.map(({ text }) => text)]);
    const result = played.slice(-1).map((end) => holdPicture(end, caption));
    return { ...whole, scenes: [holdPicture(start, exercise.situation), ...played, ...result] };
  };
  return { ...present(run, wordingOf, frame), state: verdict.state };
}

function present(
  { cluster, changes, skipped, valueFault, trace }: SimulatedRun,
  wordingOf = catalogueOf,
  frame = (whole: Animation, _language: string) => whole,
): Run {
  const animate = (language: string) => {
    const { messages, animationMessages, resizeMessages } = wordingOf(language);
    const view = new TraceView(trace());
    const title = changes.length > 0 ? animationMessages.changedRun : titleOf(view.trace.header, language);
    const wording = { messages, signs: symbolsFor(false), title };
    if (hasOwnLists(cluster)) return buildResizeAnimation(view, { ...wording, resizeMessages, animationMessages });
    return buildElectionAnimation(view, { ...wording, animationMessages, isChangeable: true });
  };
  const sheet = {
    task: () => formatTask(new TraceView(trace())),
    word: (language: Language) => wordSheet(new TraceView(trace()), language),
  };
  const animations: Record<string, Animation> = {};
  return {
    changes,
    skipped,
    ...(cluster.steps.length > 0 && !hasOwnLists(cluster) && { sheet }),
    ...(valueFault && { refusal: (language: string) => describeValueFault(valueFault, catalogueOf(language)) }),
    animation: (language) => {
      animations[language] ??= frame(animate(language), language);
      return animations[language];
    },
    yaml: () => clusterToYaml(cluster),
    trace: () => {
      const { header, events, result } = trace();
      return [header, ...events, { ...result, events: events.length }].map((line) => encodeLine(line)).join("");
    },
  };
}

function describeValueFault(fault: ValueFault, { values, messages }: Catalogue): string {
  return messages.ends(fault[0] === "noPast" ? values.describeNoPast(fault[1]) : values.describeGuess(fault[1]));
}

Object.assign(globalThis, { zkElectEngine: engine });
