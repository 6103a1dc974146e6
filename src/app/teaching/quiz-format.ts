/** What is shown of a quiz: to whoever answers, on a sheet, and to scripts. */
import { boardMessagesOf } from "../../locales/index.ts";
import type { Language } from "../../locales/languages.ts";
import type { Block } from "../../render/blocks.ts";
import { formatShellCommand } from "../../text/shell-quote.ts";
import { quizMessagesOf } from "../../zookeeper/locales/messages.ts";
import {
  renderFeedback,
  renderMarkedAnswers,
  renderQuestion,
  renderQuizSheet,
} from "../../zookeeper/teaching/quiz/sheet.ts";
import type { QuizQuestion } from "./quiz.ts";
import type { WhatIfQuestion } from "./what-if-question.ts";

/** The answers that were given, by question; undefined where one was left out. */
export type GivenAnswers = readonly (string | undefined)[];

/** A question as `--json` has it. */
export interface QuestionDocument extends Omit<QuizQuestion, "board" | "lines" | "election" | "text"> {
  /** From 1. */
  readonly number: number;
  readonly question: string;
  /** Lines of the trace that prove the answer; the header is line 1. */
  readonly events: readonly number[];
  /** What runs the election that it is about. */
  readonly command?: string;
  /** With `--answers`: the key that was given, null where one was left out, and whether it is right. */
  readonly given?: string | null;
  readonly right?: boolean;
}

export interface QuizDocument {
  readonly type: "quiz";
  readonly version: 1;
  readonly language: Language;
  readonly questions: readonly QuestionDocument[];
  /** A question that has many answers: which change makes this server the leader, and the smallest that does. */
  readonly open?: { readonly question: string; readonly server: number; readonly example: string };
}

export class QuizFormatter {
  readonly language: Language;
  readonly #words: { quiz: ReturnType<typeof quizMessagesOf>; board: ReturnType<typeof boardMessagesOf> };

  constructor(language: Language) {
    this.language = language;
    this.#words = { quiz: quizMessagesOf(language), board: boardMessagesOf(language) };
  }

  get words() {
    return this.#words.quiz;
  }

  question(question: QuizQuestion, number: number, of: number | undefined, right: number): Block[] {
    return renderQuestion(question, this.words.progress(number, of, number === 1 ? undefined : right));
  }

  /** @param isMadeUp the election has no name, and can be run again only so */
  feedback(question: QuizQuestion, key: string | undefined, isMadeUp: boolean): Block[] {
    const { election } = question;
    const again =
      isMadeUp && election && key !== question.answer ? formatShellCommand(["explain", ...election]) : undefined;
    return [
      ...renderFeedback(question, key, this.#words),
      ...(again
        ? ([
            { kind: "line", text: this.words.thisOne, tone: "quiet" },
            { kind: "command", text: again },
          ] as const)
        : []),
    ];
  }

  sheet(questions: readonly QuizQuestion[], open: WhatIfQuestion | undefined): Block[] {
    return renderQuizSheet(questions, open, this.#words);
  }

  marked(questions: readonly QuizQuestion[], given: GivenAnswers): Block[] {
    return renderMarkedAnswers(questions, given, this.#words);
  }

  /** @param given absent: nobody has answered */
  json(questions: readonly QuizQuestion[], open: WhatIfQuestion | undefined, given: GivenAnswers | undefined): string {
    const data: QuizDocument = {
      ...{ type: "quiz", version: 1, language: this.language },
      questions: toQuestionDocuments(questions, given),
      ...(open && {
        open: { question: this.words.open(open.sid, open.other), server: open.sid, example: open.smallest },
      }),
    };
    return `${JSON.stringify(data, undefined, 2)}\n`;
  }
}

/** @param given absent: nobody has answered */
export function toQuestionDocuments(questions: readonly QuizQuestion[], given?: GivenAnswers): QuestionDocument[] {
  return questions.map(({ board, lines, election, text, choices, ...question }, at) => ({
    ...{ number: at + 1, ...question, question: text },
    choices,
    events: lines,
    ...(election && { command: formatShellCommand(["simulate", ...election]) }),
    ...(given && { given: given[at] ?? null, right: given[at] === question.answer }),
  }));
}
