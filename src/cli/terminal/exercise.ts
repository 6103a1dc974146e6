import { electionTableMessagesOf } from "../../core/messages/translations.ts";
import type { Block } from "../../core/render/document.ts";
import { blocksToText } from "../../core/render/terminal-text.ts";
import type { StepFlag } from "../../core/scenario/flags/parse-flags.ts";
import type { LessonExercise } from "../../teaching/learn/build-screens.ts";
import { type Attempt, makeAttempt, renderAttempt } from "../../teaching/learn/exercises/attempt.ts";
import { describeSolution, exampleSteps, listAllowedSteps } from "../../teaching/learn/exercises/format.ts";
import { isAllowed } from "../../teaching/learn/exercises/judge.ts";
import { lessonMessagesOf, verdictMessagesOf } from "../../teaching/translations.ts";
import { lessonRunner } from "../../wiring/lessons.ts";
import { promptMessagesOf } from "../translations.ts";
import type { Key } from "./keys.ts";
import type { PromptSession } from "./quiz-prompt.ts";
import { askForStep } from "./step-prompt.ts";

type Move =
  | { readonly kind: "step" | "undo"; readonly attempt: Attempt }
  | { readonly kind: "solution" | "retry" | "next" | "back" };

/** Where the learner goes. Undefined if they quit. */
type Exit = "next" | "back" | undefined;

const line = (text: string, tone?: "strong" | "quiet"): Block => ({ kind: "line", text, ...(tone && { tone }) });

export class ExerciseScreen {
  readonly #exercise: LessonExercise;
  readonly #session: PromptSession;

  constructor(exercise: LessonExercise, session: PromptSession) {
    this.#exercise = exercise;
    this.#session = session;
  }

  async run(heading: string): Promise<Exit> {
    const beginning = await makeAttempt(this.#exercise, [], lessonRunner);
    for (;;) {
      await this.#showTask(heading, beginning);
      const exit = await this.#tryOnce(beginning);
      if (exit !== "retry") return exit;
    }
  }

  async #tryOnce(beginning: Attempt): Promise<Exit | "retry"> {
    let attempt = beginning;
    while (attempt.verdict.state !== "solved") {
      const move = await this.#askForMove(attempt);
      if (move?.kind === "solution") {
        await this.#showSolution();
        break;
      }
      if (move?.kind !== "step" && move?.kind !== "undo") return move?.kind;
      attempt = move.attempt;
      await this.#showAttempt(attempt, move.kind === "undo");
    }
    return this.#session.screen.askForKey(this.#prompts.keysAtEnd, ["back", "retry"]);
  }

  #askForMove(attempt: Attempt): Promise<Move | undefined> {
    const { allowed, solution } = this.#exercise;
    const { prompt, usage, usageAfterMiss } = this.#prompts;
    const isMissed = attempt.verdict.state === "missed";
    return askForStep<Move>(
      {
        text: prompt(solution.length - attempt.verdict.stepsUsed),
        usage: isMissed ? usageAfterMiss : usage(allowed.map((kind) => exampleSteps[kind])),
        impliedFlag: allowed.length === 1 ? allowed[0] : undefined,
        onKey: (key) => this.#pressKey(key, attempt),
        onSteps: async (steps) => (isMissed ? usageAfterMiss : this.#takeSteps(steps, attempt)),
      },
      this.#session.screen,
      this.#session.style,
    );
  }

  #pressKey(key: Key | undefined, { previous }: Attempt): Move | string | undefined {
    switch (key) {
      case "hint":
        return this.#prompts.hint(this.#exercise.hint);
      case "undo":
        return previous ? { kind: "undo", attempt: previous } : promptMessagesOf(this.#language).nothingToUndo;
      case "enter":
      case "solution":
        return { kind: "solution" };
      case "skip":
      case "next":
        return { kind: "next" };
      case "retry":
      case "back":
        return { kind: key };
      default:
        return undefined;
    }
  }

  async #takeSteps(steps: readonly StepFlag[], previous: Attempt): Promise<Move | string> {
    const exercise = this.#exercise;
    const { describeRefusal } = verdictMessagesOf(this.#language);
    // This comes first, or an error would advise how to repair a step that is not allowed anyway.
    if (steps.some(({ flag }) => !isAllowed(exercise, flag))) {
      return describeRefusal({ kind: "not-allowed", allowed: exercise.allowed });
    }
    const attempt = await makeAttempt(exercise, steps, lessonRunner, previous);
    if (attempt.verdict.state !== "refused") return { kind: "step", attempt };
    const { refusal } = attempt.verdict;
    const sentences = [describeRefusal(refusal)];
    if (refusal.kind === "not-two-sides") sentences.push(this.#prompts.example(exampleSteps.partition));
    return electionTableMessagesOf(this.#language).sentences(sentences);
  }

  async #showTask(heading: string, beginning: Attempt): Promise<void> {
    await this.#show(
      [{ kind: "heading", text: heading }],
      [line(this.#exercise.situation), this.#task],
      await this.#render(beginning),
      listAllowedSteps(this.#exercise, this.#language),
      [line(this.#prompts.keys, "quiet")],
    );
  }

  async #showAttempt(attempt: Attempt, isUndone: boolean): Promise<void> {
    const { keys, keysAfterMiss, undone } = this.#prompts;
    const { state } = attempt.verdict;
    const verdict = verdictMessagesOf(this.#language).describeVerdict(attempt.verdict);
    const ending =
      state === "solved"
        ? [line(verdict, "strong"), line(this.#exercise.rule)]
        : [line(verdict), this.#task, line(state === "missed" ? keysAfterMiss : keys, "quiet")];
    const tableAndNotes = await this.#render(attempt);
    if (isUndone) tableAndNotes.unshift(line(undone));
    // The last notes give way, so that the table and the verdict share a screen.
    const { screen } = this.#session;
    const fits = () => screen.heightOf(this.#toText([tableAndNotes, ending])) <= screen.capacity;
    while (!fits() && tableAndNotes.at(-1)?.kind !== "election-table") tableAndNotes.pop();
    await this.#show(tableAndNotes, ending);
  }

  async #showSolution(): Promise<void> {
    const exercise = this.#exercise;
    const table = await this.#render(await makeAttempt(exercise, exercise.solution, lessonRunner));
    await this.#show([line(describeSolution(exercise, this.#language), "strong")], table, [line(exercise.rule)]);
  }

  #render(attempt: Attempt): Promise<Block[]> {
    return renderAttempt(attempt, this.#session.style, lessonRunner);
  }

  #show(...paragraphs: (readonly Block[])[]): Promise<void> {
    return this.#session.screen.printPage(this.#toText(paragraphs));
  }

  #toText(paragraphs: readonly (readonly Block[])[]): string {
    return paragraphs.map((blocks) => blocksToText(blocks, this.#session.style)).join("\n");
  }

  get #task(): Block {
    return line(lessonMessagesOf(this.#language).task(this.#exercise.task), "strong");
  }

  get #language() {
    return this.#session.style.messages.language;
  }

  get #prompts() {
    return promptMessagesOf(this.#language).exercise;
  }
}
