import type { Animation, Scene } from "../render/animation/animation.ts";
import type { PageMessages } from "../render/animation/page-data.ts";

/** A question that the user answers before the next scene reveals and explains the answer. */
export interface Question {
  readonly text: string;
  readonly choices: readonly string[];
  readonly answer: string;
}

/** Maximum number of choices in a question. */
const maxChoices = 5;

/** Creates a question about the next scene, or returns undefined if that scene has nothing to predict. */
export function createSceneQuestion(
  animation: Animation,
  scene: Scene,
  next: Scene | undefined,
  words: PageMessages,
): Question | undefined {
  const { message } = next ?? {};
  const [about = -1] = message?.to ?? [];
  const name = animation.columns[about];
  if (!next || !message || name === undefined || message.kind === "sent") return undefined;
  if (message.kind === "counted") {
    const able = animation.columns.filter((_, column) => next.cells[column]?.text === next.cells[about]?.text);
    return able.length > 1 ? { text: words.askLeader, choices: able.slice(0, maxChoices), answer: name } : undefined;
  }
  const [own, answer] = [scene.cells[about]?.text, next.cells[about]?.text];
  if (own === undefined || answer === undefined) return undefined;
  const votes = message.from.map((column) => scene.cells[column]?.text ?? message.text);
  const choices = [...new Set([own, ...votes, message.text, answer])].sort();
  const text = words.askVote.replace("{name}", name).replace("{own}", own).replace("{vote}", message.text);
  return choices.length > 1 && choices.length <= maxChoices ? { text, choices, answer } : undefined;
}
