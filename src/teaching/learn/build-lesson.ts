import { builtinDescription } from "../../core/importers/builtin-scenarios.ts";
import type { Language } from "../../core/messages/languages.ts";
import type { Block } from "../../core/render/document.ts";
import type { Style } from "../../core/render/style.ts";
import { applyFlags } from "../../core/scenario/flags/apply-flags.ts";
import type { ScenarioFlags } from "../../core/scenario/flags/parse-flags.ts";
import { flagsToArgv } from "../../core/scenario/flags/to-flags.ts";
import type { TraceEvent } from "../../core/trace/format/events.ts";
import type { WholeTrace } from "../../core/trace/trace-view.ts";
import type { QuestionDocument } from "../quiz/format.ts";
import { createQuiz, type QuizQuestion, simulateScenario } from "../quiz/generate.ts";
import { buildMythQuestion } from "../quiz/question-text.ts";
import { lessonMessagesOf } from "../translations.ts";
import { getLesson, type LessonId, type LessonQuiz, lessonIds } from "./lessons.ts";

export interface Lesson {
  /** The lesson number, starting at 1. */
  readonly number: number;
  readonly id: LessonId;
  readonly title: string;
  readonly lines: readonly string[];
  /** The name of the built-in scenario that the lesson shows. */
  readonly shows: string;
  /** A zk-elect command that the lesson suggests for learning more about its topic. */
  readonly more: string;
  readonly questions: readonly QuizQuestion[];
}

export function loadLessonMessages(language: Language) {
  const messages = lessonMessagesOf(language);
  return {
    ...messages,
    headings: lessonIds.map((id, at) => messages.heading(at + 1, lessonIds.length, messages.lessons[id].title)),
  };
}

export function buildLesson(number: number, style: Style): Lesson {
  const id = lessonIds[number - 1];
  if (id === undefined) throw new RangeError(`no lesson ${number}`);
  const { language } = style.messages;
  const { shows, more, asks, answers } = getLesson(id);
  const { title, lines } = lessonMessagesOf(language).lessons[id];
  const questions = asks.flatMap((ask) => questionsFor(ask, style)).map((one, at) => placeAnswer(one, answers[at]));
  return { number, id, title, lines, shows, more: `zk-elect ${more}`, questions };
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

function questionsFor(ask: LessonQuiz, style: Style): QuizQuestion[] {
  if ("myth" in ask) return [{ ...buildMythQuestion(ask.myth, style.messages.language), election: undefined }];
  const { election, kinds, mistake } = ask;
  const words = typeof election === "string" ? [election] : flagsToArgv(election, {});
  return createQuiz(simulateOnce(election), kinds.length, style, words, { kinds, mistake });
}

/** The playground asks about each election in every language. */
const traces = new Map<string | ScenarioFlags, WholeTrace<TraceEvent>>();

function simulateOnce(election: string | ScenarioFlags): WholeTrace<TraceEvent> {
  const known = traces.get(election);
  if (known) return known;
  const description = typeof election === "string" ? builtinDescription(election) : applyFlags(undefined, election);
  if (!description) throw new Error(`no scenario ${election}`);
  const trace = simulateScenario(description);
  traces.set(election, trace);
  return trace;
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

export interface LessonDocument extends Omit<Lesson, "questions"> {
  readonly type: "lesson";
  readonly version: 1;
  readonly language: Language;
  readonly questions: readonly QuestionDocument[];
}
