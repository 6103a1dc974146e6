import type { ParsedSentence } from "./sentence/parse-sentence.ts";
import type { Fact } from "./sentence/statement-types.ts";

interface WithParseResult {
  readonly parsed: ParsedSentence;
}

/** What to keep from a walkthrough of an election, besides the starts. */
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
 * Drops claims such as "S2 becomes the leader" from a walkthrough of an election, because the simulation works them out
 * itself. A walkthrough has at least two sentences like "Server 1 starts".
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
    // "2 servers" usually counts those started so far. But "5 servers" may be the ensemble's size if only S1 to S3
    // start.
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
