import type { Language } from "../../messages/languages.ts";
import { allMyths, type MythId } from "../rules/myths.ts";
import { mythMessagesOf } from "../translations.ts";
import type { RenderedQuestion } from "./question-text.ts";

/**
 * Splits a text after its first sentence. A quiz question shows only that sentence as its correct answer. A longer
 * answer would be easy to guess from its length.
 */
const firstSentence = /^(.+?(?:\.(?= )|。))\s*(.+)$/;

/**
 * Builds a quiz question from a misconception. Choice "a" is the true statement, and choice "b" is the misconception.
 */
export function buildMythQuestion(id: MythId, language: Language): RenderedQuestion {
  const { which, myths } = mythMessagesOf(language);
  const { claim, truth } = myths[id];
  const run = allMyths.find((myth) => myth.id === id)?.run ?? "";
  const [, short = truth, because] = firstSentence.exec(truth) ?? [];
  const choices = [
    { key: "a", text: short },
    { key: "b", text: claim, mistake: id, ...(because && { why: because }), command: `zk-elect ${run}` },
  ];
  return {
    ...{ kind: "myth", electionTable: [], text: which, answer: "a", lines: [] },
    ...(because && { because: because.replace(/[.。]$/, "") }),
    choices,
  };
}
