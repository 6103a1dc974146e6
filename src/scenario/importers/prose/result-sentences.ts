/**
 * Handles texts that describe an election step by step: "Server 1 starts and votes for itself. Server 2 starts, …".
 * Sentences about who wins are ignored, because the simulation computes the winner.
 */

import type { ParsedSentence } from "./sentence/parse-sentence.ts";
import type { Fact } from "./sentence/statement-types.ts";

interface WithParseResult {
  readonly parsed: ParsedSentence;
}

/**
 * The kinds of statement to keep from a textbook-style walkthrough of an election, such as crashes and zxids. Claims
 * such as "S2 leads" are not kept, because the simulation computes the winner itself. Statements that start a server
 * are checked separately.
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

function startedSids({ parsed }: WithParseResult): readonly number[] {
  return parsed.facts.flatMap((fact) => (fact.says === "start" ? fact.who.sids : []));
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
  const isNarration = (sentence: Sentence, at: number) =>
    at >= begin && (sentence.parsed.mentionsVoting || startOf(sentence) !== undefined);
  const hasServerCount = sentences.some(
    (sentence, at) => !isNarration(sentence, at) && sentence.parsed.facts.some(({ says }) => says === "count"),
  );
  const highestSid = Math.max(...sentences.flatMap(startedSids));
  return sentences.map((sentence, at) => {
    const { parsed } = sentence;
    if (!isNarration(sentence, at)) return sentence;
    // In a walkthrough of an election, a phrase such as "2 servers" usually counts the servers started so far, and can
    // be ignored. But "5 servers" may be the ensemble size if the text starts only S1 to S3. Mark such a number as not
    // understood.
    const hasUnknownNumbers =
      !hasServerCount && parsed.facts.some((fact) => fact.says === "count" && fact.count > highestSid);
    const facts = parsed.facts.filter((fact) =>
      fact.says === "start"
        ? fact.who.sids.length > 0 || fact.who.roleOrPronoun === "others"
        : keptFactKinds.has(fact.says) || (fact.says === "unsupported" && fact.isRecognized),
    );
    const unparsedWords = parsed.unparsedWords.filter(({ isRemark }) => !isRemark);
    return {
      ...sentence,
      parsed: { ...parsed, facts, unparsedWords, hasUnreadEvent: false, hasUnknownNumbers },
    };
  });
}
