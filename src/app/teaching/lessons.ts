import type { Language } from "../../messages/languages.ts";
import type { Block } from "../../render/document.ts";
import type { Style } from "../../render/style.ts";
import { applyFlags } from "../../scenario/flags/apply-flags.ts";
import { flagsToArgv } from "../../scenario/flags/to-flags.ts";
import { traceHeader } from "../../simulation/trace-header.ts";
import { getLesson, type LessonId, type LessonQuiz, lessonIds } from "../../teaching/learn/lessons.ts";
import { buildMythQuestion } from "../../teaching/quiz/misconception-question.ts";
import { lessonMessagesOf } from "../../teaching/translations.ts";
import { loadProtocol } from "../protocols/load-protocol.ts";
import { builtin, normalize } from "../protocols/parse-scenario.ts";
import type { QuestionDocument } from "./format-quiz.ts";
import { createQuiz, type QuizQuestion } from "./generate-quiz.ts";

export { lessonIds };

export interface Lesson {
  /** The lesson number, starting at 1. */
  readonly number: number;
  readonly id: LessonId;
  readonly title: string;
  readonly lines: readonly string[];
  /** The name of the built-in scenario that the lesson shows. */
  readonly shows: string;
  readonly electionTable: string;
  /** A zk-elect command that the lesson suggests for learning more about its topic. */
  readonly more: string;
  readonly questions: readonly QuizQuestion[];
}

export function loadLessonMessages(language: Language) {
  const texts = lessonMessagesOf(language);
  return {
    ...texts,
    headings: lessonIds.map((id, at) => texts.heading(at + 1, lessonIds.length, texts.lessons[id].title)),
  };
}

export async function buildLesson(number: number, format: "table" | "markdown", style: Style): Promise<Lesson> {
  const id = lessonIds[number - 1];
  if (id === undefined) throw new RangeError(`no lesson ${number}`);
  const { language } = style.messages;
  const { shows, more, asks, answers } = getLesson(id);
  const { title, lines } = lessonMessagesOf(language).lessons[id];
  const asked = await Promise.all(asks.map((ask) => questionsFor(ask, style)));
  const questions = asked.flat().map((question, at) => placeAnswer(question, answers[at]));
  const electionTable = await renderElectionTable(shows, format, style);
  return { number, id, title, lines, shows, electionTable, more, questions };
}

/** Moves the right choice to `letter`, if there is such a letter. */
function placeAnswer(question: QuizQuestion, letter: string | undefined): QuizQuestion {
  const { choices, answer } = question;
  const position = choices.findIndex(({ key }) => key === letter);
  if (position < 0) return question;
  const wrong = choices.filter(({ key }) => key !== answer);
  const ordered = wrong.toSpliced(position, 0, ...choices.filter(({ key }) => key === answer));
  const keyAt = (at: number) => choices[at]?.key ?? "";
  return {
    ...question,
    choices: ordered.map((choice, at) => ({ ...choice, key: keyAt(at) })),
    answer: keyAt(position),
  };
}

export function buildLessonBlocks({ number, lines }: Lesson, language: Language): Block[] {
  return [
    { kind: "title", text: loadLessonMessages(language).headings[number - 1] ?? "" },
    ...lines.map((text): Block => ({ kind: "line", text })),
  ];
}

async function questionsFor(ask: LessonQuiz, { messages, ascii }: Style): Promise<readonly QuizQuestion[]> {
  const { language } = messages;
  if ("myth" in ask) return [{ ...buildMythQuestion(ask.myth, language), election: undefined }];
  const { election, kinds, mistake } = ask;
  const isNamed = typeof election === "string";
  const cluster = isNamed ? builtin(election) : normalize(applyFlags(undefined, election));
  if (!cluster) throw new Error(`no scenario ${election}`);
  const words = isNamed ? [election] : flagsToArgv(election, {});
  return (await createQuiz({ kind: "cluster", cluster }, kinds.length, { language, ascii }, words, { kinds, mistake }))
    .questions;
}

async function renderElectionTable(name: string, format: "table" | "markdown", style: Style): Promise<string> {
  const cluster = builtin(name);
  if (!cluster) throw new Error(`no scenario ${name}`);
  const system = await loadProtocol(cluster.protocol);
  const tables = await system.tables({ format }, () => style);
  tables.add(traceHeader(cluster));
  return tables.add(system.simulate(cluster, (event) => tables.add(event))) ?? "";
}

export interface LessonsDocument {
  readonly type: "lessons";
  readonly version: 1;
  readonly language: Language;
  readonly lessons: readonly (Pick<Lesson, "id" | "title" | "lines"> & {
    /** The lesson number to pass to `zk-elect learn`, starting at 1. */
    readonly number: number;
  })[];
}

export interface LessonDocument extends Omit<Lesson, "electionTable" | "questions"> {
  readonly type: "lesson";
  readonly version: 1;
  readonly language: Language;
  readonly questions: readonly QuestionDocument[];
}
