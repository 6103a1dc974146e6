import { Argument, Command } from "commander";
import { InputError } from "../../core/errors/input-error.ts";
import { quote } from "../../core/errors/quote-value.ts";
import type { Language } from "../../core/messages/languages.ts";
import type { Block } from "../../core/render/document.ts";
import { renderBlocks } from "../../core/render/print.ts";
import type { TableParts } from "../../core/render/table-parts.ts";
import type { LessonDocument, LessonsDocument } from "../../teaching/learn/build-lesson.ts";
import { buildLesson, buildLessonBlocks, type Lesson, loadLessonMessages } from "../../teaching/learn/build-lesson.ts";
import { getLesson, lessonIds } from "../../teaching/learn/lessons.ts";
import { QuizFormatter, toQuestionDocuments } from "../../teaching/quiz/format.ts";
import { createPlayground, renderLessonTable, renderLessonTableParts } from "../../wiring/teaching.ts";
import { type CommandContext, type CommandDefinition, programFor } from "../context.ts";
import { addTextOptions, type TextOptions } from "../options/output-options.ts";
import { type LessonProgress, loadProgress, saveProgress } from "../terminal/lesson-progress.ts";
import { askQuestions, type PromptSession, printBlocks } from "../terminal/quiz-prompt.ts";
import { exitCode } from "../terminal/report-error.ts";
import { resolveStyle } from "../terminal/resolve-style.ts";
import { Screen } from "../terminal/screen.ts";
import { writeOutput } from "../terminal/write-output.ts";

const formats = ["text", "markdown", "json", "html"] as const;

interface Options extends TextOptions<(typeof formats)[number]> {
  save: boolean;
}

export const learnCommand: CommandDefinition<number | undefined, Options> = {
  define: () => {
    const lesson = new Argument("[n]").choices(lessonIds.map((_, at) => String(at + 1))).argParser(parseLessonNumber);
    return addTextOptions(new Command("learn").addArgument(lesson).option("--no-save"), formats);
  },
  run,
};

function parseLessonNumber(text: string): number {
  const number = /^\d{1,3}$/.test(text) ? Number(text) : 0;
  if (number >= 1 && number <= lessonIds.length) return number;
  const expected = ["integer", 1, lessonIds.length] as const;
  throw new InputError([{ path: "learn", fault: ["expected", expected, ["written", quote(text)]] }]);
}

async function run(number: number | undefined, options: Options, context: CommandContext): Promise<number> {
  const { io } = context;
  const isInteractive =
    io.stdout.isTTY && !io.stdinIsPiped && options.format === "text" && options.output === undefined;
  if (isInteractive) await teach(number, options, context);
  else {
    const text = await formatLessons(number, options, context);
    await writeOutput(io, options, (output) => output.write(text));
  }
  return exitCode.done;
}

async function formatLessons(number: number | undefined, options: Options, context: CommandContext): Promise<string> {
  if (options.format === "html") return createPlayground(context.language, number ?? 1);
  return number === undefined ? formatOverview(options, context) : formatSheet(number, options, context);
}

function formatOverview(options: Options, context: CommandContext): string {
  const { language } = context;
  const { title, lessons, next } = loadLessonMessages(language);
  if (options.format === "json") {
    const data = lessonIds.map((id, at) => {
      const { legend, ...lesson } = lessons[id];
      return { number: at + 1, id, ...lesson };
    });
    const document: LessonsDocument = { type: "lessons", version: 1, language, lessons: data };
    return `${JSON.stringify(document, undefined, 2)}\n`;
  }
  const blocks: Block[] = [
    { kind: "title", text: title },
    ...lessonIds.map((id, at) => lessonEntry(at, lessons[id].title)),
    { kind: "line", text: next(`${programFor(options, context)} learn 1`) },
  ];
  return renderBlocks(blocks, options.format, resolveStyle(options, context));
}

function lessonEntry(at: number, text: string): Block {
  return { kind: "entry", label: String(at + 1), text };
}

/** Formats a lesson for reading, with the answers at the end. */
async function formatSheet(number: number, options: Options, context: CommandContext): Promise<string> {
  const style = resolveStyle(options, context);
  const { language } = style.messages;
  const { format } = options;
  const found = buildLesson(number, style);
  const formatter = new QuizFormatter(language);
  if (format === "json") {
    const { questions, ...lesson } = found;
    const asked = toQuestionDocuments(questions);
    const document: LessonDocument = { type: "lesson", version: 1, language, ...lesson, questions: asked };
    return `${JSON.stringify(document, undefined, 2)}\n`;
  }
  const print = (blocks: Block[]) => renderBlocks(blocks, format, style);
  return [
    print(buildLessonBlocks(found, language)),
    await renderLessonTable(found, format === "markdown" ? "markdown" : "table", style),
    print(formatter.sheet(found.questions, undefined)),
    print(endBlocks(found, language, programFor(options, context))),
  ].join("\n");
}

function endBlocks({ number, id }: Lesson, language: Language, program: string): Block[] {
  const messages = loadLessonMessages(language);
  const next =
    number < lessonIds.length
      ? messages.next(`${program} learn ${number + 1}`)
      : messages.end(`${program} quiz --random`);
  return [
    { kind: "line", text: messages.more(`${program} ${getLesson(id).more}`), tone: "quiet" },
    { kind: "line", text: next, tone: "quiet" },
  ];
}

async function teach(first: number | undefined, options: Options, context: CommandContext): Promise<void> {
  const style = resolveStyle(options, context);
  const { io, language } = context;
  const screen = new Screen(io, language);
  const session: PromptSession = { screen, style, formatter: new QuizFormatter(language, io.program) };
  let progress = loadProgress(io);
  const save = (now: LessonProgress) => {
    progress = now;
    if (options.save && !saveProgress(now, io)) io.notes.write(`zk-elect: ${loadLessonMessages(language).notSaved}\n`);
  };
  if (first === undefined) await printBlocks(session, listBlocks(progress, language));
  let number = first ?? (await askForLesson(nextAfter(progress), session));
  while (number !== undefined) {
    const lesson = buildLesson(number, style);
    const table = await renderLessonTableParts(lesson, style);
    save({ ...progress, at: number });
    await printLesson(renderBlocks(buildLessonBlocks(lesson, language), "text", style), table, screen);
    const { right, asked, stopped } = await askQuestions(lesson.questions, lesson.questions.length, session);
    if (stopped) return;
    save({ at: number, done: { ...progress.done, [number]: { right, of: asked } } });
    await screen.print(`\n${renderBlocks(endBlocks(lesson, language, io.program), "text", style)}`);
    number = number < lessonIds.length ? await askForLesson(number + 1, session) : undefined;
  }
}

/** An unfinished lesson is opened again. */
function nextAfter({ at, done }: LessonProgress): number {
  const next = done[at] === undefined ? at : at + 1;
  return Math.min(Math.max(next, 1), lessonIds.length);
}

function listBlocks(progress: LessonProgress, language: Language): Block[] {
  const messages = loadLessonMessages(language);
  const nextLesson = progress.at > 0 ? nextAfter(progress) : undefined;
  const entries = lessonIds.map((id, at) => {
    const { title } = messages.lessons[id];
    const score = progress.done[at + 1];
    const notes = [
      ...(score ? [messages.done(score.right, score.of)] : []),
      ...(nextLesson === at + 1 ? [messages.here] : []),
    ];
    return lessonEntry(at, notes.length === 0 ? title : `${title} (${messages.notes(notes)})`);
  });
  return [{ kind: "title", text: messages.title }, ...entries];
}

async function askForLesson(next: number, { screen, formatter }: PromptSession): Promise<number | undefined> {
  const { prompt, unknown } = loadLessonMessages(formatter.language);
  for (let text = `\n${prompt(next)}`; ; text = `${unknown(lessonIds.length)} `) {
    const line = await screen.ask(text);
    if (line === undefined) return undefined;
    const number = line === "" ? next : Number(line);
    if (lessonIds[number - 1] !== undefined) return number;
  }
}

/** The legend goes above the table if that fits on the screen, and otherwise below it. */
async function printLesson(text: string, parts: TableParts, screen: Screen): Promise<void> {
  const legend = parts.headline + parts.legend;
  const table = parts.abbreviations + parts.columnHeadings + parts.rows.join("");
  const withLegend = [`${text}\n${legend}\n${table}`, `${text}${legend}\n${table}`].find(
    (layout) => screen.heightOf(layout) <= screen.capacity,
  );
  await screen.print(withLegend ?? `${text}\n${table}`);
  await screen.printParagraphs(withLegend ? parts.footer : `\n${legend}${parts.footer}`);
}
