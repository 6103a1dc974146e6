import { InputError } from "../../errors/input-error.ts";
import type { Language } from "../../messages/languages.ts";
import { electionTableMessagesOf } from "../../messages/translations.ts";
import { symbolsFor } from "../../render/style.ts";
import { applyFlags } from "../../scenario/flags/apply-flags.ts";
import { flagsToArgv } from "../../scenario/flags/to-flags.ts";
import { type RenderedQuestion, renderQuestionTexts } from "../../teaching/quiz/question-text.ts";
import { buildQuestions, type QuestionCounts, selectQuestions } from "../../teaching/quiz/questions/index.ts";
import type { Mistake, Question } from "../../teaching/quiz/questions/question-types.ts";
import { quizMessagesOf } from "../../teaching/translations.ts";
import type { TraceEvent } from "../../trace/format/events.ts";
import { TraceView, type WholeTrace } from "../../trace/trace-view.ts";
import type { Source } from "../explain.ts";
import { normalize } from "../protocols/parse-scenario.ts";
import { collectTrace, toWholeTrace } from "../simulate.ts";
import { generateRandomElection } from "./random-quiz-scenario.ts";

export type { RenderedQuestion };

/** `election` holds the arguments of `simulate` that reproduce the election. */
export interface QuizQuestion extends RenderedQuestion {
  readonly election: readonly string[] | undefined;
}

interface QuestionFilter {
  readonly kinds?: readonly Question["kind"][];
  /** Only questions that test this mistake. */
  readonly mistake?: Mistake | undefined;
  /** What was asked so far, so that the quiz does not repeat itself. */
  readonly asked?: QuestionCounts;
}

export interface Quiz {
  readonly questions: readonly QuizQuestion[];
  readonly leader: number | null;
}

/** Selects the most instructive questions about an election, in chronological order. */
export async function createQuiz(
  source: Source,
  maxQuestions: number,
  { language, ascii }: { readonly language: Language; readonly ascii: boolean },
  election: readonly string[] | undefined,
  { kinds, mistake, asked }: QuestionFilter = {},
): Promise<Quiz> {
  const { protocol = "zookeeper" } = source.kind === "trace" ? source : source.cluster;
  if (protocol !== "zookeeper") throw new InputError([{ path: "quiz", fault: ["notIn", protocol] }]);
  const view = new TraceView(toWholeTrace(await collectTrace(source)) as WholeTrace<TraceEvent>);
  const words = {
    quiz: quizMessagesOf(language),
    electionTable: electionTableMessagesOf(language),
    signs: symbolsFor(ascii),
  };
  const all = buildQuestions(view).filter(
    ({ kind, choices }) =>
      (kinds === undefined || kinds.includes(kind)) &&
      (mistake === undefined || choices.some((choice) => choice.mistake === mistake)),
  );
  const rendered = renderQuestionTexts(view, selectQuestions(all, maxQuestions, asked), words);
  return {
    questions: rendered.map((question) => ({ ...question, election })),
    leader: view.trace.result?.leader ?? null,
  };
}

/** More questions about one random election would be repetitive. */
const maxPerElection = 2;

/** Endless. The same seed gives the same series. */
export async function* generateRandomQuiz(
  seed: number,
  display: { readonly language: Language; readonly ascii: boolean },
): AsyncGenerator<QuizQuestion> {
  const asked: QuestionCounts = new Map();
  for (let number = 0; ; number++) {
    // With just `seed + number`, the quizzes for seeds 1 and 2 would be almost the same.
    const flags = generateRandomElection((seed + number * 0x9e3779b1) >>> 0);
    const quiz = await createQuiz(
      { kind: "cluster", cluster: normalize(applyFlags(undefined, flags)) },
      maxPerElection,
      display,
      flagsToArgv(flags, {}),
      {
        asked,
      },
    );
    yield* quiz.questions;
  }
}
