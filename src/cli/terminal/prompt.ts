import type { Io } from "../../app/files/io.ts";
import type { QuizQuestion } from "../../app/teaching/quiz.ts";
import type { QuizFormatter } from "../../app/teaching/quiz-format.ts";
import type { Block } from "../../render/blocks.ts";
import { blocksToText } from "../../render/blocks-to-text.ts";
import type { Style } from "../../render/style.ts";

/** The terminal on which a quiz or lesson is running. */
export interface PromptSession {
  readonly io: Io;
  readonly style: Style;
  readonly texts: QuizFormatter;
  /** The lines that the user types. */
  readonly typed: AsyncIterator<string>;
}

/** The user's result in a quiz or lesson. */
export interface Score {
  readonly right: number;
  readonly asked: number;
  /** Whether the user quit before the last question. */
  readonly stopped: boolean;
}

export function printBlocks({ io, style }: PromptSession, blocks: readonly Block[]): void {
  io.stdout.write(blocksToText(blocks, style));
}

/** Returns whether the user typed a quit command or closed the input. */
export function isQuitInput(line: string | undefined): line is undefined {
  return line === undefined || /^\s*(q|quit|exit)\s*$/i.test(line);
}

/** Reads and trims the next typed line. Returns undefined at the end of the input. */
export async function readInputLine({ typed }: PromptSession): Promise<string | undefined> {
  const next = await typed.next();
  return next.done ? undefined : next.value.trim();
}

/**
 * Asks each question, and explains the right answer after each reply.
 *
 * @param of the number of questions, or undefined if they never end
 */
export async function askQuestions(
  questions: AsyncIterable<QuizQuestion> | Iterable<QuizQuestion>,
  of: number | undefined,
  session: PromptSession,
): Promise<Score> {
  const { texts } = session;
  let [right, asked] = [0, 0];
  for await (const question of questions) {
    printBlocks(session, texts.question(question, asked + 1, of, right));
    const key = await askForChoice(question, session);
    if (key === undefined) return { right, asked, stopped: true };
    asked++;
    if (key === question.answer) right++;
    printBlocks(session, texts.feedback(question, key === "" ? undefined : key, of === undefined));
    session.io.stdout.write("\n");
  }
  return { right, asked, stopped: false };
}

/** Returns the key that the user chose, "" to reveal the answer, or undefined to quit. */
async function askForChoice({ choices }: QuizQuestion, session: PromptSession): Promise<string | undefined> {
  const { io, texts } = session;
  const keys = choices.map(({ key }) => key);
  io.stdout.write(`\n${texts.words.prompt(keys)}`);
  for (;;) {
    const line = await readInputLine(session);
    if (isQuitInput(line)) return undefined;
    const typed = line.toLowerCase().replace(/[).:]$/, "");
    const chosen = choices.find(({ key, text }) => key === typed || text.toLowerCase() === typed);
    if (chosen || typed === "") return chosen?.key ?? "";
    io.stdout.write(`${texts.words.unknownKey(keys)} `);
  }
}

/** Yields typed input line by line, including a last line that has no newline. */
export async function* readTypedLines(chunks: AsyncIterable<string>): AsyncGenerator<string> {
  let rest = "";
  for await (const chunk of chunks) {
    const lines = (rest + chunk).split(/\r?\n/);
    rest = lines.pop() ?? "";
    yield* lines;
  }
  if (rest !== "") yield rest;
}
