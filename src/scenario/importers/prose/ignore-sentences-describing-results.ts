/**
 * Handles texts that describe an election step by step: "Server 1 starts and votes for itself. Server 2 starts, …".
 * Sentences about who wins are ignored, because the simulation computes the winner.
 */

import type { ParsedSentence } from "./sentence/parse-sentence.ts";
import type { Fact } from "./sentence/statement-types.ts";

interface WithParseResult {
  readonly parsed: ParsedSentence;
}

/** The kinds of statement in a user's text that set up the simulation, as opposed to results such as "S2 leads". */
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
 * Drops claims such as "S2 becomes the leader" from a textbook-style walkthrough of an election. The simulation works
 * out such results itself.
 *
 * A text counts as a walkthrough if it has at least two sentences like "Server 1 starts". Other texts are returned
 * unchanged.
 */
export function dropOutcomes<Sentence extends WithParseResult>(sentences: readonly Sentence[]): readonly Sentence[] {
  const begin = sentences.findIndex(startOf);
  if (sentences.filter(startOf).length < 2) return sentences;
  return sentences.map((sentence, at) => {
    const { parsed } = sentence;
    const start = startOf(sentence);
    if (at < begin || (!parsed.mentionsVoting && !start)) return sentence;
    const facts = parsed.facts.filter((fact) =>
      fact.says === "start"
        ? fact.who.sids.length > 0 || fact.who.roleOrPronoun === "others"
        : keptFactKinds.has(fact.says) || (fact.says === "unsupported" && fact.isRecognized),
    );
    const unparsedWords = parsed.unparsedWords.filter(({ isRemark }) => !isRemark);
    return {
      ...sentence,
      parsed: { ...parsed, facts, unparsedWords, hasUnreadEvent: false, hasUnknownNumbers: false },
    };
  });
}
