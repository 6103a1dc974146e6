import type { Io } from "../../app/files/io.ts";
import type { QuizQuestion } from "../../app/teaching/quiz.ts";
import type { QuizFormatter } from "../../app/teaching/quiz-format.ts";
import type { Block } from "../../render/blocks.ts";
import type { Style } from "../../render/style.ts";
import { blocksToText } from "../../render/text.ts";

/** Where questions are asked and answers are typed. */
export interface PromptSession {
  readonly io: Io;
  readonly style: Style;
  readonly texts: QuizFormatter;
  /** What is typed, a line at a time. */
  readonly typed: AsyncIterator<string>;
}

/** How somebody did. */
export interface Score {
  readonly right: number;
  readonly asked: number;
  /** Before the last question. */
  readonly stopped: boolean;
}

export function printBlocks({ io, style }: PromptSession, blocks: readonly Block[]): void {
  io.stdout.write(blocksToText(blocks, style));
}

/** Whether somebody wants no more; the end of what is typed says so, too. */
export function isQuitInput(line: string | undefined): line is undefined {
  return line === undefined || /^\s*(q|quit|exit)\s*$/i.test(line);
}

/** A line that was typed, without blanks around it; undefined at the end. */
export async function readInputLine({ typed }: PromptSession): Promise<string | undefined> {
  const next = await typed.next();
  return next.done ? undefined : next.value.trim();
}

/**
 * Asks one question after another, and says after each answer what is right and why.
 *
 * @param of how many there are; undefined: they never end
 */
export async function askQuestions(
  questions: AsyncIterable<QuizQuestion> | Iterable<QuizQuestion>,
  of: number | undefined,
  classroom: PromptSession,
): Promise<Score> {
  const { texts } = classroom;
  let [right, asked] = [0, 0];
  for await (const question of questions) {
    printBlocks(classroom, texts.question(question, asked + 1, of, right));
    const key = await keyFor(question, classroom);
    if (key === undefined) return { right, asked, stopped: true };
    asked++;
    if (key === question.answer) right++;
    printBlocks(classroom, texts.feedback(question, key === "" ? undefined : key, of === undefined));
    classroom.io.stdout.write("\n");
  }
  return { right, asked, stopped: false };
}

/** The key of a choice, empty for somebody who wants to see the answer, undefined for somebody who stops. */
async function keyFor({ choices }: QuizQuestion, classroom: PromptSession): Promise<string | undefined> {
  const { io, texts } = classroom;
  const keys = choices.map(({ key }) => key);
  io.stdout.write(`\n${texts.words.prompt(keys)}`);
  for (;;) {
    const line = await readInputLine(classroom);
    if (isQuitInput(line)) return undefined;
    const typed = line.toLowerCase().replace(/[).:]$/, "");
    const chosen = choices.find(({ key, text }) => key === typed || text.toLowerCase() === typed);
    if (chosen || typed === "") return chosen?.key ?? "";
    io.stdout.write(`${texts.words.unknownKey(keys)} `);
  }
}

/** Yields typed input line by line, including a last line that has no newline. */
export async function* readTypedLines(pieces: AsyncIterable<string>): AsyncGenerator<string> {
  let rest = "";
  for await (const piece of pieces) {
    const lines = (rest + piece).split(/\r?\n/);
    rest = lines.pop() ?? "";
    yield* lines;
  }
  if (rest !== "") yield rest;
}
