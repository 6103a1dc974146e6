import type { Language } from "../../../core/messages/languages.ts";
import { electionTableMessagesOf } from "../../../core/messages/translations.ts";
import type { Block } from "../../../core/render/document.ts";
import { formatStepLine } from "../../../core/scenario/flags/step-line.ts";
import { lessonMessagesOf, verdictMessagesOf } from "../../translations.ts";
import type { LessonExercise } from "../build-screens.ts";
import type { Exercise } from "./exercises.ts";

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
