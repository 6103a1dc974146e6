import type { Language } from "../../messages/languages.ts";
import { electionTableMessagesOf } from "../../messages/translations.ts";
import type { Block } from "../../render/document.ts";
import { renderFeedback, renderMarkedAnswers, renderQuestion, renderQuizSheet } from "../../teaching/quiz/render.ts";
import { quizMessagesOf } from "../../teaching/translations.ts";
import { formatShellCommand } from "../../text/shell-quote.ts";
import type { QuizQuestion } from "./generate-quiz.ts";
import type { WhatIfQuestion } from "./what-if-quiz-question.ts";

/** Undefined for a skipped question. */
export type GivenAnswers = readonly (string | undefined)[];

export interface QuestionDocument extends Omit<QuizQuestion, "electionTable" | "lines" | "election" | "text"> {
  /** The question number, starting at 1. */
  readonly number: number;
  readonly question: string;
  /** The numbers of the trace lines that prove the answer. The header is line 1. */
  readonly events: readonly number[];
  /** The command line that simulates the election that this quiz question is about. */
  readonly command?: string;
  /** The letter that the user chose for this quiz question with `--answers`. Null if the user skipped the question. */
  readonly given?: string | null;
  readonly right?: boolean;
}

export interface QuizDocument {
  readonly type: "quiz";
  readonly version: 1;
  readonly language: Language;
  readonly questions: readonly QuestionDocument[];
  /**
   * An extra quiz question without choices: "Which change to the scenario would make this server the leader?" `server`
   * is that server's id, and `example` is the smallest change that works.
   */
  readonly open?: { readonly question: string; readonly server: number; readonly example: string };
}

export class QuizFormatter {
  readonly language: Language;
  readonly #words: {
    quiz: ReturnType<typeof quizMessagesOf>;
    electionTable: ReturnType<typeof electionTableMessagesOf>;
  };

  constructor(language: Language) {
    this.language = language;
    this.#words = { quiz: quizMessagesOf(language), electionTable: electionTableMessagesOf(language) };
  }

  get words() {
    return this.#words.quiz;
  }

  question(question: QuizQuestion, number: number, of: number | undefined, right: number): Block[] {
    return renderQuestion(question, this.words.progress(number, of, number === 1 ? undefined : right));
  }

  /** After a wrong answer in a random quiz, also suggests an `explain` command. */
  feedback(question: QuizQuestion, key: string | undefined, isRandom: boolean): Block[] {
    const { election } = question;
    const explainCommand =
      isRandom && election && key !== question.answer ? formatShellCommand(["explain", ...election]) : undefined;
    return [
      ...renderFeedback(question, key, this.#words),
      ...(explainCommand
        ? ([
            { kind: "line", text: this.words.explainElection, tone: "quiet" },
            { kind: "command", text: explainCommand },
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

  json(questions: readonly QuizQuestion[], open: WhatIfQuestion | undefined, given: GivenAnswers | undefined): string {
    const data: QuizDocument = {
      ...{ type: "quiz", version: 1, language: this.language },
      questions: toQuestionDocuments(questions, given),
      ...(open && {
        open: { question: this.words.open(open.sid, open.exampleSid), server: open.sid, example: open.smallestChange },
      }),
    };
    return `${JSON.stringify(data, undefined, 2)}\n`;
  }
}

export function toQuestionDocuments(questions: readonly QuizQuestion[], given?: GivenAnswers): QuestionDocument[] {
  return questions.map(({ electionTable, lines, election, text, choices, ...question }, at) => ({
    ...{ number: at + 1, ...question, question: text },
    choices,
    events: lines,
    ...(election && { command: formatShellCommand(["simulate", ...election]) }),
    ...(given && { given: given[at] ?? null, right: given[at] === question.answer }),
  }));
}
