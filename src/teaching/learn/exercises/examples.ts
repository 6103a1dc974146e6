/** The steps that an exercise suggests at its prompt. */
import { InputError, keepInputError } from "../../../core/errors/input-error.ts";
import type { Language } from "../../../core/messages/languages.ts";
import type { Block } from "../../../core/render/document.ts";
import type { StepFlag } from "../../../core/scenario/flags/parse-flags.ts";
import { formatStepLine } from "../../../core/scenario/flags/step-line.ts";
import { lessonMessagesOf } from "../../translations.ts";
import type { LessonRunner } from "../build-screens.ts";
import { fail, partition, start, write } from "../steps.ts";
import { type Attempt, makeAttempt } from "./attempt.ts";
import type { AllowedStep, Exercise } from "./exercises.ts";

export interface Example {
  readonly kind: AllowedStep;
  readonly step: StepFlag;
}

/** In the order in which they are tried. The examples on the first screen, typed in turn, must solve no exercise. */
const candidates: Readonly<Record<AllowedStep, readonly StepFlag[]>> = {
  fail: ["2", "1", "3", "4", "5"].map((sid) => fail(sid)),
  start: ["3", "2", "1", "4", "5"].map((sid) => start(sid)),
  write: [write(1)],
  partition: [partition("1,2/3,4,5")],
};

/** One step of each allowed kind, if the exercise would take any after `attempt`. */
export async function findExamples(exercise: Exercise, attempt: Attempt, runner: LessonRunner): Promise<Example[]> {
  const examples: Example[] = [];
  for (const kind of exercise.allowed) {
    for (const step of candidates[kind]) {
      const next = await makeAttempt(exercise, [step], runner, attempt).catch(keepInputError);
      if (next instanceof InputError || next.verdict.state === "refused") continue;
      examples.push({ kind, step });
      break;
    }
  }
  return examples;
}

export function listExamples({ allowed }: Exercise, examples: readonly Example[], language: Language): Block[] {
  const { typeSteps, stepEffects, startLater } = lessonMessagesOf(language);
  const blocks: Block[] = [{ kind: "line", text: typeSteps }];
  for (const { kind, step } of examples) {
    blocks.push({ kind: "entry", label: formatStepLine([step]), text: stepEffects[kind](Number(step.text)) });
  }
  const mustWaitForCrash = allowed.includes("start") && !examples.some(({ kind }) => kind === "start");
  if (mustWaitForCrash) blocks.push({ kind: "line", text: startLater });
  return blocks;
}
