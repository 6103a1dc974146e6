/** Questions about an election, whose answers come from running it. */

import { InputError } from "../../errors/input-error.ts";
import { boardWordsOf } from "../../locales/index.ts";
import type { Language } from "../../locales/languages.ts";
import { signsOf } from "../../render/style.ts";
import { applyFlags } from "../../scenario/flags/apply-flags.ts";
import { argumentsOf } from "../../scenario/flags/to-argv.ts";
import { TraceView } from "../../trace/view/trace-view.ts";
import { quizWordsOf } from "../../zookeeper/locales/messages.ts";
import { type Asked, questionsOf, selected } from "../../zookeeper/teaching/questions/index.ts";
import type { Mistake, Question } from "../../zookeeper/teaching/questions/question.ts";
import { type ToldQuestion, toldQuestions } from "../../zookeeper/teaching/quiz/question-text.ts";
import { normalize } from "../protocols/scenarios.ts";
import { gathered, wholeTrace } from "../run/collect-trace.ts";
import type { Source } from "../run/explain.ts";
import { randomElection } from "./random-election.ts";

export type { ToldQuestion };

/** A question, and the arguments that name its election to `simulate`; absent where it came through a pipe. */
export interface AskedQuestion extends ToldQuestion {
  readonly election: readonly string[] | undefined;
}

interface Narrowed {
  /** Only questions of these kinds. */
  readonly kinds?: readonly Question["kind"][];
  /** Only those in which somebody can make this mistake. */
  readonly mistake?: Mistake | undefined;
  /** What was asked about other elections. */
  readonly asked?: Asked;
}

export interface Quiz {
  readonly questions: readonly AskedQuestion[];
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
export async function quizOn(
  source: Source,
  most: number,
  { language, ascii }: { readonly language: Language; readonly ascii: boolean },
  election: readonly string[] | undefined,
  { kinds, mistake, asked }: Narrowed = {},
): Promise<Quiz> {
  const { protocol = "zookeeper" } = source.kind === "trace" ? source : source.cluster;
  if (protocol !== "zookeeper") throw new InputError([{ path: "quiz", fault: ["notIn", protocol] }]);
  const view = new TraceView(wholeTrace(await gathered(source)));
  const words = { quiz: quizWordsOf(language), board: boardWordsOf(language), signs: signsOf(ascii) };
  const all = questionsOf(view).filter(
    ({ kind, choices }) =>
      (kinds === undefined || kinds.includes(kind)) &&
      (mistake === undefined || choices.some((choice) => choice.mistake === mistake)),
  );
  const told = toldQuestions(view, selected(all, most, asked), words);
  return { questions: told.map((question) => ({ ...question, election })), leader: view.trace.result?.leader ?? null };
}

/** More of one election repeat each other. */
const mostOfOne = 2;

/** Questions about one election after another, each made up; it never ends, and is the same for one seed. */
export async function* randomQuiz(
  seed: number,
  look: { readonly language: Language; readonly ascii: boolean },
): AsyncGenerator<AskedQuestion> {
  const asked: Asked = new Map();
  for (let number = 0; ; number++) {
    // Far apart, so that the elections of one seed are not those of the next one.
    const flags = randomElection((seed + number * 0x9e3779b1) >>> 0);
    const quiz = await quizOn(
      { kind: "cluster", cluster: normalize(applyFlags(undefined, flags)) },
      mostOfOne,
      look,
      argumentsOf(flags, {}),
      {
        asked,
      },
    );
    yield* quiz.questions;
  }
}
