import type { Block } from "../../core/render/document.ts";
import { blocksToText } from "../../core/render/terminal-text.ts";
import type { QuizFormatter } from "../../teaching/quiz/format.ts";
import type { QuizQuestion } from "../../teaching/quiz/generate.ts";
import type { RenderedChoice } from "../../teaching/quiz/question-text.ts";
import { findTypedChoice } from "../../teaching/quiz/typed-answer.ts";
import { parseKey } from "./keys.ts";
import type { Screen } from "./screen.ts";

export interface PromptSession {
  readonly screen: Screen;
  readonly formatter: QuizFormatter;
}

export interface Score {
  readonly right: number;
  readonly asked: number;
  /** Whether the user quit instead of answering a question. */
  readonly stopped: boolean;
}

export function printBlocks({ screen }: PromptSession, blocks: readonly Block[]): Promise<void> {
  return screen.print(blocksToText(blocks, screen.style));
}

/**
 * @param total undefined if the questions never end
 * @param reread shows the lesson again, after which the same question is asked
 */
export async function askQuestions(
  questions: Iterable<QuizQuestion>,
  total: number | undefined,
  session: PromptSession,
  reread?: () => Promise<unknown>,
): Promise<Score> {
  const { screen, formatter } = session;
  let right = 0;
  let asked = 0;
  for (const question of questions) {
    const blocks = formatter.question(question, asked + 1, total, right);
    const text = blocksToText(blocks, screen.style);
    await screen.print(screen.isEmpty ? text : `\n${text}`);
    let choice = await askForChoice(question, session, reread !== undefined);
    while (choice === "back") {
      await reread?.();
      await screen.printPage(blocksToText(blocks, screen.style));
      choice = await askForChoice(question, session, true);
    }
    if (choice === "quit") return { right, asked, stopped: true };
    asked++;
    const key = choice === "skip" ? undefined : choice.key;
    if (key === question.answer) right++;
    await printBlocks(session, formatter.feedback(question, key, total === undefined));
    if (asked === total) break;
  }
  return { right, asked, stopped: false };
}

/** The user skips a question by only pressing Enter. `b` is an answer, so only the word `back` goes back. */
async function askForChoice(
  { choices }: QuizQuestion,
  session: PromptSession,
  canGoBack: boolean,
): Promise<RenderedChoice | "back" | "skip" | "quit"> {
  const { screen, formatter } = session;
  const keys = choices.map(({ key }) => key);
  for (
    let prompt = `\n${formatter.messages.prompt(keys, canGoBack)}`;
    ;
    prompt = `${formatter.messages.unknownKey(keys)} `
  ) {
    const line = await screen.ask(prompt);
    if (line === undefined) return "quit";
    const chosen = findTypedChoice(line, choices);
    if (chosen) return chosen;
    const key = parseKey(line);
    if (key === "enter" || key === "skip" || key === "solution" || key === "unsure") return "skip";
    if (key === "back" && canGoBack) return "back";
  }
}
