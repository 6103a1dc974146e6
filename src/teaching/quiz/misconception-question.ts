import type { Language } from "../../messages/languages.ts";
import { allMyths, type MythId } from "../rules/myths.ts";
import { mythMessagesOf } from "../translations.ts";
import type { RenderedQuestion } from "./question-text.ts";

/** Only the first sentence of the truth is a choice, because a longer answer would be easy to guess from its length. */
const firstSentence = /^(.+?(?:\.(?= )|。))\s*(.+)$/;

/** Choice "a" is the truth, and "b" the misconception. */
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
