import type { Language } from "../../../locales/languages.ts";
import { mythMessagesOf } from "../../locales/messages.ts";
import { allMyths, type MythId } from "../content/myths.ts";
import type { RenderedQuestion } from "./question-text.ts";

/**
 * Splits off the first sentence of a correction. A choice that is much longer than the claim would reveal the answer.
 */
const firstSentence = /^(.+?(?:\.(?= )|。))\s*(.+)$/;

/** Builds a question that asks the user to choose between a misconception and its correction. */
export function buildMythQuestion(id: MythId, language: Language): RenderedQuestion {
  const { which, myths } = mythMessagesOf(language);
  const { claim, truth } = myths[id];
  const run = allMyths.find((myth) => myth.id === id)?.run ?? "";
  // The position of the right choice varies between questions, but is fixed for each one.
  const isFirst = id.length % 2 === 0;
  const [right, wrong] = isFirst ? ["a", "b"] : ["b", "a"];
  const [, short = truth, because] = firstSentence.exec(truth) ?? [];
  const choices = [
    { key: right, text: short },
    { key: wrong, text: claim, mistake: id, ...(because && { why: because }), command: `zk-elect ${run}` },
  ];
  return {
    ...{ kind: "myth", board: [], text: which, answer: right, lines: [] },
    ...(because && { because: because.replace(/[.。]$/, "") }),
    choices: choices.sort((a, b) => (a.key < b.key ? -1 : 1)),
  };
}
