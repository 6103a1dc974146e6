import type { Language } from "../../../core/messages/languages.ts";
import { electionTableMessagesOf } from "../../../core/messages/translations.ts";
import type { Block } from "../../../core/render/document.ts";
import { formatStepLine } from "../../../core/scenario/flags/step-line.ts";
import { lessonMessagesOf, verdictMessagesOf } from "../../translations.ts";
import type { LessonExercise } from "../build-screens.ts";
import type { AllowedStep, Exercise } from "./exercises.ts";

/** `stepEffects` in the lessons' messages says what each does. Together, they must solve no exercise. */
export const exampleSteps: Readonly<Record<AllowedStep, string>> = {
  fail: "fail 2",
  start: "start 3",
  write: "write",
  partition: "partition 1,2/3,4,5",
};

export function listAllowedSteps({ allowed }: Exercise, language: Language): Block[] {
  const { typeSteps, stepEffects } = lessonMessagesOf(language);
  const entries = allowed.map((kind): Block => ({ kind: "entry", label: exampleSteps[kind], text: stepEffects[kind] }));
  return [{ kind: "line", text: typeSteps }, ...entries];
}

export function describeSolution({ solution }: Exercise, language: Language): string {
  return lessonMessagesOf(language).solution(formatStepLine(solution));
}

/** For a handout. `section` is the number of the screen that the exercise follows, such as "5.2". */
export function formatExercise(exercise: LessonExercise, section: string, language: Language) {
  const { situation, task, allowed, rule } = exercise;
  const { sentences, ends } = electionTableMessagesOf(language);
  const title = lessonMessagesOf(language).exerciseTitle(section);
  const steps = verdictMessagesOf(language).describeAllowedSteps(allowed);
  const question: Block[] = [
    { kind: "heading", text: title },
    { kind: "line", text: sentences([situation, task, steps]) },
  ];
  const answer: Block = {
    kind: "entry",
    label: section,
    text: sentences([ends(describeSolution(exercise, language)), rule]),
  };
  return { question, answer };
}
