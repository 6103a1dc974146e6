/**
 * Handles step-by-step narratives: `Server 1 starts and votes for itself. Server 2 starts, …`. The simulation computes
 * the outcome of each step, so stated outcomes are dropped.
 */

import type { Fact } from "./sentence/facts.ts";
import type { ParsedSentence } from "./sentence/parse-sentence.ts";

interface WithParseResult {
  readonly parsed: ParsedSentence;
}

/**
 * The kinds of parsed statement, other than starts, that are kept in a step-by-step narrative. Others, such as "S2
 * leads", are results and are dropped.
 */
const keptFactKinds: ReadonlySet<Fact["says"]> = new Set([
  "event",
  "split",
  "heal",
  "absent",
  "observers",
  "zxid",
  "epoch",
]);

function startOf({ parsed }: WithParseResult): Fact | undefined {
  const [first] = parsed.facts.filter(({ says }) => says !== "count");
  return first?.says === "start" && !first.inOrder && first.who.sids.length > 0 ? first : undefined;
}

/**
 * If at least two sentences start named servers, keeps only their starts and other events and drops stated outcomes.
 * Otherwise returns the sentences unchanged.
 */
export function dropOutcomes<Sentence extends WithParseResult>(sentences: readonly Sentence[]): readonly Sentence[] {
  const begin = sentences.findIndex(startOf);
  if (sentences.filter(startOf).length < 2) return sentences;
  return sentences.map((sentence, at) => {
    const { parsed } = sentence;
    const start = startOf(sentence);
    if (at < begin || (!parsed.hasTalk && !start)) return sentence;
    const facts = parsed.facts.filter((fact) =>
      fact.says === "start"
        ? fact.who.sids.length > 0 || fact.who.meant === "others"
        : keptFactKinds.has(fact.says) || (fact.says === "unsupported" && fact.isRecognized),
    );
    const gaps = parsed.gaps.filter(({ isComment }) => !isComment);
    return { ...sentence, parsed: { ...parsed, facts, gaps, hasUnreadEvent: false, hasNumbers: false } };
  });
}
