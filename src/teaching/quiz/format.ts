import type { ElectionTableMessages } from "../../core/messages/election-table.en.ts";
import type { Language } from "../../core/messages/languages.ts";
import { electionTableMessagesOf } from "../../core/messages/translations.ts";
import type { Block } from "../../core/render/document.ts";
import { formatShellCommand } from "../../core/text/shell-quote.ts";
import { quizMessagesOf } from "../translations.ts";
import type { QuizQuestion } from "./generate.ts";
import type { QuizMessages } from "./messages.en.ts";

/** Which change to the scenario makes server `sid` the leader? */
export interface WhatIfQuestion {
  readonly sid: number;
  /** For the sample answer. It differs from `sid`, so that the sample does not reveal the solution. */
  readonly exampleSid: number;
  /** In the syntax of `explain --what-if`. */
  readonly smallestChange: string;
}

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
  readonly messages: QuizMessages;
  readonly #table: ElectionTableMessages;
  readonly #program: string;

  /** @param program the command that started the program, for hints */
  constructor(language: Language, program = "zk-elect") {
    this.language = language;
    this.#program = program;
    this.messages = quizMessagesOf(language);
    this.#table = electionTableMessagesOf(language);
  }

  question(question: QuizQuestion, number: number, of: number | undefined, right: number): Block[] {
    return renderQuestion(question, this.messages.progress(number, of, number === 1 ? undefined : right));
  }

  /** `key` is the letter that the user typed. Without one, only the right answer is shown. */
  verdict(question: QuizQuestion, key: string | undefined): string {
    const { shown, right, wrong } = this.messages;
    const chosen = question.choices.find((choice) => choice.key === key);
    const judge = key === question.answer ? right : wrong;
    const verdict = chosen === undefined ? shown : judge;
    return this.#table.sentences([verdict(rightChoiceText(question)), ...this.explainAnswer(question, key)]);
  }

  /** Why the right answer is right, for a user who chose `key`. */
  explainAnswer(question: QuizQuestion, key: string | undefined): string[] {
    const why = question.choices.find((choice) => choice.key === key)?.why;
    return why === undefined ? this.#reason(question) : [why];
  }

  feedback(question: QuizQuestion, key: string | undefined, isRandom: boolean): Block[] {
    const { choices, answer, election } = question;
    const blocks: Block[] = [{ kind: "line", text: this.verdict(question, key) }];
    const command = choices.find((choice) => choice.key === key)?.command;
    // In JSON, a choice's command always begins with zk-elect.
    const asStarted = command?.replace("zk-elect", () => this.#program);
    if (asStarted !== undefined)
      blocks.push({ kind: "line", text: this.messages.see(asStarted), commands: [asStarted], tone: "quiet" });
    if (isRandom && election && key !== answer) {
      blocks.push(
        { kind: "line", text: this.messages.explainElection, tone: "quiet" },
        { kind: "command", text: formatShellCommand(["explain", ...election], false, this.#program) },
      );
    }
    return blocks;
  }

  /** All questions, followed by the answer key. */
  sheet(questions: readonly QuizQuestion[], open: WhatIfQuestion | undefined): Block[] {
    const { messages } = this;
    if (questions.length === 0) return [{ kind: "line", text: messages.nothing }];
    const asked = questions.flatMap((question, at) => {
      const before = questions[at - 1];
      const isSame = before && appearanceOf(before.electionTable) === appearanceOf(question.electionTable);
      const shown = isSame ? { ...question, electionTable: [] } : question;
      return renderQuestion(shown, messages.progress(at + 1, undefined, undefined));
    });
    const answers = questions.map((question, at): Block => {
      const text = this.#table.sentences([this.#table.ends(rightChoiceText(question)), ...this.#reason(question)]);
      return { kind: "entry", label: `${at + 1} ${question.answer}`, text };
    });
    if (open) {
      asked.push({ kind: "line", text: messages.open(open.sid, open.exampleSid), tone: "strong" });
      answers.push({ kind: "entry", text: messages.openSmallest(open.sid, open.smallestChange) });
    }
    return [...asked, { kind: "heading", text: messages.key }, ...answers];
  }

  /** A skipped question counts as wrong. */
  marked(questions: readonly QuizQuestion[], given: GivenAnswers): Block[] {
    const right = questions.filter(({ answer }, at) => given[at] === answer).length;
    const verdicts = questions.map((question, at): Block => {
      return { kind: "entry", label: `${at + 1} ${given[at] ?? "-"}`, text: this.verdict(question, given[at]) };
    });
    return [...verdicts, { kind: "line", text: this.messages.score(right, questions.length), tone: "strong" }];
  }

  json(questions: readonly QuizQuestion[], open: WhatIfQuestion | undefined, given: GivenAnswers | undefined): string {
    const data: QuizDocument = {
      type: "quiz",
      version: 1,
      language: this.language,
      questions: toQuestionDocuments(questions, given),
      ...(open && {
        open: {
          question: this.messages.open(open.sid, open.exampleSid),
          server: open.sid,
          example: open.smallestChange,
        },
      }),
    };
    return `${JSON.stringify(data, undefined, 2)}\n`;
  }

  #reason({ because }: QuizQuestion): string[] {
    return because === undefined ? [] : [this.#table.ends(because)];
  }
}

export function toQuestionDocuments(questions: readonly QuizQuestion[], given?: GivenAnswers): QuestionDocument[] {
  return questions.map(({ electionTable, lines, election, text, choices, ...question }, at) => ({
    number: at + 1,
    ...question,
    question: text,
    choices,
    events: lines,
    ...(election && { command: formatShellCommand(["simulate", ...election]) }),
    ...(given && { given: given[at] ?? null, right: given[at] === question.answer }),
  }));
}

function renderQuestion({ electionTable, excerpt, text, choices }: QuizQuestion, progress: string): Block[] {
  const figure: readonly Block[] = excerpt ? [{ kind: "excerpt", lines: excerpt }] : electionTable;
  return [
    { kind: "heading", text: progress },
    ...figure,
    { kind: "line", text, tone: "strong" },
    ...choices.map((choice): Block => ({ kind: "entry", label: `${choice.key})`, text: choice.text })),
  ];
}

function rightChoiceText({ choices, answer }: QuizQuestion): string {
  return (choices.find(({ key }) => key === answer)?.text ?? "").replace(/[.。]$/, "");
}

function appearanceOf(electionTable: readonly Block[]): string {
  return JSON.stringify(electionTable, (key, value) => (key === "line" ? undefined : value));
}
