import { electionTableMessagesOf } from "../../core/messages/translations.ts";
import { type Block, dropLastNote } from "../../core/render/document.ts";
import { blocksToText } from "../../core/render/terminal-text.ts";
import type { StepFlag } from "../../core/scenario/flags/parse-flags.ts";
import { formatStepLine } from "../../core/scenario/flags/step-line.ts";
import type { LessonExercise } from "../../teaching/learn/build-screens.ts";
import { type Attempt, makeAttempt, renderAttempt } from "../../teaching/learn/exercises/attempt.ts";
import { findExamples, listExamples } from "../../teaching/learn/exercises/examples.ts";
import type { AllowedStep } from "../../teaching/learn/exercises/exercises.ts";
import { describeSolution } from "../../teaching/learn/exercises/format.ts";
import { isAllowed } from "../../teaching/learn/exercises/judge.ts";
import { lessonMessagesOf, verdictMessagesOf } from "../../teaching/translations.ts";
import { lessonRunner } from "../../wiring/lessons.ts";
import { promptMessagesOf } from "../translations.ts";
import { parseKey } from "./keys.ts";
import type { PromptSession } from "./quiz-prompt.ts";
import { takeTypedSteps } from "./typed-steps.ts";

/** An attempt to show, and how the learner got to it. */
interface Move {
  readonly by: "beginning" | "step" | "undo" | "solution";
  readonly attempt: Attempt;
}

type Exit = { readonly exit: "next" | "back" };

const line = (text: string, tone?: "strong" | "quiet"): Block => ({ kind: "line", text, ...(tone && { tone }) });

/** Returns where the learner goes afterwards, or undefined if they quit. */
export async function takeExercise(heading: string, exercise: LessonExercise, { screen }: PromptSession) {
  const { language } = screen.style.messages;
  const { exercise: prompts, nothingToUndo, onlyKeys } = promptMessagesOf(language);
  const { describeVerdict, describeRefusal } = verdictMessagesOf(language);
  const { allowed, solution } = exercise;
  const impliedFlag = allowed.length === 1 ? allowed[0] : undefined;
  const beginning: Move = { by: "beginning", attempt: await makeAttempt(exercise, [], lessonRunner) };

  let move: Move | Exit | undefined = beginning;
  while (move && "attempt" in move) {
    const attempt: Attempt = move.attempt;
    const { state, stepsUsed } = attempt.verdict;
    await screen.printPage(await formatMove(move));
    const prompt = state === "solved" ? prompts.keysAtEnd : prompts.prompt(solution.length - stepsUsed);
    move = await screen.askUntilDone<Move | Exit>(prompt, (typed, lastTyped) => readMove(typed, lastTyped, attempt));
  }
  return move?.exit;

  async function readMove(
    typed: string,
    lastTyped: string | undefined,
    attempt: Attempt,
  ): Promise<Move | Exit | string> {
    const key = parseKey(typed);
    const { state } = attempt.verdict;
    if (key === "skip" || key === "next" || (key === "enter" && state === "solved")) return { exit: "next" };
    if (key === "back") return { exit: "back" };
    if (key === "retry") return beginning;
    if (key === "hint" || key === "unsure") return prompts.hint(exercise.hint);
    if (key === "undo") return attempt.previous ? { by: "undo", attempt: attempt.previous } : nothingToUndo;
    if (key === "enter" && lastTyped !== "") return prompts.enterAgain;
    if (key === "enter" || key === "solution") {
      return { by: "solution", attempt: await makeAttempt(exercise, solution, lessonRunner) };
    }
    return readSteps(typed, attempt);
  }

  async function readSteps(typed: string, attempt: Attempt): Promise<Move | string> {
    const { state } = attempt.verdict;
    if (state === "solved") return onlyKeys;
    if (state === "missed") return prompts.usageAfterMiss;
    const taken = await takeTypedSteps(typed, (steps) => takeSteps(steps, attempt), language, { impliedFlag });
    return taken ?? prompts.usage(await suggestSteps(attempt, allowed));
  }

  async function suggestSteps(attempt: Attempt, kinds: readonly AllowedStep[]): Promise<string[]> {
    const examples = await findExamples(exercise, attempt, lessonRunner);
    return examples.filter(({ kind }) => kinds.includes(kind)).map(({ step }) => formatStepLine([step]));
  }

  async function takeSteps(steps: readonly StepFlag[], previous: Attempt): Promise<Move | string> {
    // This comes first, or an error would advise how to repair a step that is not allowed anyway.
    if (steps.some(({ flag }) => !isAllowed(exercise, flag))) return describeRefusal({ kind: "not-allowed", allowed });
    const attempt = await makeAttempt(exercise, steps, lessonRunner, previous);
    if (attempt.verdict.state !== "refused") return { by: "step", attempt };
    const { refusal } = attempt.verdict;
    const sentences = [describeRefusal(refusal)];
    if (refusal.kind === "not-two-sides") {
      sentences.push(...(await suggestSteps(previous, ["partition"])).map(prompts.example));
    }
    return electionTableMessagesOf(language).sentences(sentences);
  }

  async function formatMove({ by, attempt }: Move): Promise<string> {
    const { style } = screen;
    const format = (...paragraphs: Block[][]) => paragraphs.map((blocks) => blocksToText(blocks, style)).join("\n");
    const { state } = attempt.verdict;
    const run = await renderAttempt(exercise, attempt, style, lessonRunner);
    const task = line(lessonMessagesOf(language).task(exercise.task), "strong");
    const rule = line(exercise.rule);
    const keys = line(prompts.keys, "quiet");
    if (by === "beginning") {
      const examples = listExamples(exercise, await findExamples(exercise, attempt, lessonRunner), language);
      return format([{ kind: "heading", text: heading }], [line(exercise.situation), task], run, examples, [keys]);
    }
    if (by === "solution") return format([task, line(describeSolution(exercise, language), "strong")], run, [rule]);
    if (by === "undo") run.unshift(line(prompts.undone));

    const verdict = describeVerdict(attempt.verdict);
    const ending = state === "solved" ? [line(verdict, "strong"), rule] : [line(verdict), task, keys];
    // The last notes give way, so that the table and the verdict share a screen.
    while (screen.heightOf(format(run, ending)) > screen.capacity) if (!dropLastNote(run)) break;
    return format(run, ending);
  }
}
