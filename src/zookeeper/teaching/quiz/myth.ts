import type { Language } from "../../../locales/languages.ts";
import { mythMessagesOf } from "../../locales/messages.ts";
import { allMyths, type MythId } from "../content/myths.ts";
import type { RenderedQuestion } from "./question-text.ts";

/** And the others: beside a short claim a long truth would be found by its length. */
const firstSentence = /^(.+?(?:\.(?= )|。))\s*(.+)$/;

/** Which is right: what is often said, or what a run shows? */
export function buildMythQuestion(id: MythId, language: Language): RenderedQuestion {
  const { which, myths } = mythMessagesOf(language);
  const { claim, truth } = myths[id];
  const run = allMyths.find((myth) => myth.id === id)?.run ?? "";
  // The right one stands first or last, always the same way for one question.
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
