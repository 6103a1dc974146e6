/** Questions about an election, whose answers come from running it. */

import { InputError } from "../../errors/input-error.ts";
import { boardMessagesOf } from "../../locales/index.ts";
import type { Language } from "../../locales/languages.ts";
import { symbolsFor } from "../../render/style.ts";
import { applyFlags } from "../../scenario/flags/apply-flags.ts";
import { flagsToArgv } from "../../scenario/flags/to-argv.ts";
import type { TraceEvent } from "../../trace/format/events.ts";
import { TraceView, type WholeTrace } from "../../trace/view/trace-view.ts";
import { quizMessagesOf } from "../../zookeeper/locales/messages.ts";
import { buildQuestions, type QuestionCounts, selectQuestions } from "../../zookeeper/teaching/questions/index.ts";
import type { Mistake, Question } from "../../zookeeper/teaching/questions/question.ts";
import { type RenderedQuestion, renderQuestionTexts } from "../../zookeeper/teaching/quiz/question-text.ts";
import { normalize } from "../protocols/scenarios.ts";
import { collectTrace, toWholeTrace } from "../run/collect-trace.ts";
import type { Source } from "../run/explain.ts";
import { generateRandomElection } from "./random-election.ts";

export type { RenderedQuestion };

/** A question, and the arguments that name its election to `simulate`; absent where it came through a pipe. */
export interface QuizQuestion extends RenderedQuestion {
  readonly election: readonly string[] | undefined;
}

interface Narrowed {
  /** Only questions of these kinds. */
  readonly kinds?: readonly Question["kind"][];
  /** Only those in which somebody can make this mistake. */
  readonly mistake?: Mistake | undefined;
  /** What was asked about other elections. */
  readonly asked?: QuestionCounts;
}

export interface Quiz {
  readonly questions: readonly QuizQuestion[];
  /** Who leads in the end. */
  readonly leader: number | null;
}

/**
 * The questions that teach most about an election, in the order in which it happens.
 *
 * @param source the cluster, or a trace, also of real logs
 * @param election the arguments that name it again
 * @throws InputError for a protocol that no questions are known of
 */
export async function createQuiz(
  source: Source,
  most: number,
  { language, ascii }: { readonly language: Language; readonly ascii: boolean },
  election: readonly string[] | undefined,
  { kinds, mistake, asked }: Narrowed = {},
): Promise<Quiz> {
  const { protocol = "zookeeper" } = source.kind === "trace" ? source : source.cluster;
  if (protocol !== "zookeeper") throw new InputError([{ path: "quiz", fault: ["notIn", protocol] }]);
  const view = new TraceView(toWholeTrace(await collectTrace(source)) as WholeTrace<TraceEvent>);
  const words = { quiz: quizMessagesOf(language), board: boardMessagesOf(language), signs: symbolsFor(ascii) };
  const all = buildQuestions(view).filter(
    ({ kind, choices }) =>
      (kinds === undefined || kinds.includes(kind)) &&
      (mistake === undefined || choices.some((choice) => choice.mistake === mistake)),
  );
  const told = renderQuestionTexts(view, selectQuestions(all, most, asked), words);
  return { questions: told.map((question) => ({ ...question, election })), leader: view.trace.result?.leader ?? null };
}

/** More of one election repeat each other. */
const mostOfOne = 2;

/** Questions about one election after another, each made up; it never ends, and is the same for one seed. */
export async function* generateRandomQuiz(
  seed: number,
  look: { readonly language: Language; readonly ascii: boolean },
): AsyncGenerator<QuizQuestion> {
  const asked: QuestionCounts = new Map();
  for (let number = 0; ; number++) {
    // Far apart, so that the elections of one seed are not those of the next one.
    const flags = generateRandomElection((seed + number * 0x9e3779b1) >>> 0);
    const quiz = await createQuiz(
      { kind: "cluster", cluster: normalize(applyFlags(undefined, flags)) },
      mostOfOne,
      look,
      flagsToArgv(flags, {}),
      {
        asked,
      },
    );
    yield* quiz.questions;
  }
}
