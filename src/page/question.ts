import type { Film, Scene } from "../render/film/film.ts";
import type { PageMessages } from "../render/film/page-data.ts";

/** What a reader is asked before a scene is shown; the scene itself has the answer, and says why. */
export interface Question {
  readonly text: string;
  readonly choices: readonly string[];
  readonly answer: string;
}

/** More are a list, and no question. */
const mostChoices = 5;

/** Undefined where the next scene answers nothing that can be guessed. */
export function createSceneQuestion(
  film: Film,
  scene: Scene,
  next: Scene | undefined,
  words: PageMessages,
): Question | undefined {
  const { message } = next ?? {};
  const [about = -1] = message?.to ?? [];
  const name = film.columns[about];
  if (!next || !message || name === undefined || message.kind === "sent") return undefined;
  if (message.kind === "counted") {
    const able = film.columns.filter((_, column) => next.cells[column]?.text === next.cells[about]?.text);
    return able.length > 1 ? { text: words.askLeader, choices: able.slice(0, mostChoices), answer: name } : undefined;
  }
  const [own, answer] = [scene.cells[about]?.text, next.cells[about]?.text];
  if (own === undefined || answer === undefined) return undefined;
  const votes = message.from.map((column) => scene.cells[column]?.text ?? message.text);
  const choices = [...new Set([own, ...votes, message.text, answer])].sort();
  const text = words.askVote.replace("{name}", name).replace("{own}", own).replace("{vote}", message.text);
  return choices.length > 1 && choices.length <= mostChoices ? { text, choices, answer } : undefined;
}
