import type { Block } from "../../render/document.ts";
import type { Style } from "../../render/style.ts";
import { blocksToText } from "../../render/terminal-text.ts";
import type { QuizFormatter } from "../../teaching/quiz/format.ts";
import type { QuizQuestion } from "../../teaching/quiz/generate.ts";
import type { Screen } from "./screen.ts";

export interface PromptSession {
  readonly screen: Screen;
  readonly style: Style;
  readonly formatter: QuizFormatter;
}

export interface Score {
  readonly right: number;
  readonly asked: number;
  /** Whether the user quit instead of answering a question. */
  readonly stopped: boolean;
}

export function printBlocks({ screen, style }: PromptSession, blocks: readonly Block[]): Promise<void> {
  return screen.print(blocksToText(blocks, style));
}

/** @param total undefined if the questions never end */
export async function askQuestions(
  questions: Iterable<QuizQuestion>,
  total: number | undefined,
  session: PromptSession,
): Promise<Score> {
  const { screen, style, formatter } = session;
  let right = 0;
  let asked = 0;
  for (const question of questions) {
    const text = blocksToText(formatter.question(question, asked + 1, total, right), style);
    await screen.print(screen.isEmpty ? text : `\n${text}`);
    const key = await askForChoice(question, session);
    if (key === undefined) return { right, asked, stopped: true };
    asked++;
    if (key === question.answer) right++;
    await printBlocks(session, formatter.feedback(question, key === "" ? undefined : key, total === undefined));
    if (asked === total) break;
  }
  return { right, asked, stopped: false };
}

/** Returns the answer's letter, "" if the user only presses Enter, and undefined if the user quits. */
async function askForChoice({ choices }: QuizQuestion, session: PromptSession): Promise<string | undefined> {
  const { screen, formatter } = session;
  const keys = choices.map(({ key }) => key);
  for (let prompt = `\n${formatter.messages.prompt(keys)}`; ; prompt = `${formatter.messages.unknownKey(keys)} `) {
    const line = await screen.ask(prompt);
    if (line === undefined) return undefined;
    const typed = line.toLowerCase().replace(/[).:]$/, "");
    const chosen = choices.find(({ key, text }) => key === typed || text.toLowerCase() === typed);
    if (chosen || typed === "") return chosen?.key ?? "";
  }
}
