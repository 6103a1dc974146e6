/** Elections that articles tell step by step: `Server 1 starts and votes for itself. Server 2 starts, …`. How each step ends follows by itself. */

import type { Fact } from "./facts.ts";
import type { ParsedSentence } from "./parse-sentence.ts";

interface Read {
  readonly said: ParsedSentence;
}

/** What happens in a step beside its start. */
const happens: ReadonlySet<Fact["says"]> = new Set(["event", "split", "heal", "absent", "observers", "zxid", "epoch"]);

function startOf({ said }: Read): Fact | undefined {
  const [first] = said.facts.filter(({ says }) => says !== "count");
  return first?.says === "start" && !first.inOrder && first.who.sids.length > 0 ? first : undefined;
}

/** The same sentences; of those that tell of single starts, and of votes, only who starts, and what else happens. */
export function dropOutcomes<Sentence extends Read>(sentences: readonly Sentence[]): readonly Sentence[] {
  const begin = sentences.findIndex(startOf);
  if (sentences.filter(startOf).length < 2) return sentences;
  return sentences.map((sentence, at) => {
    const { said } = sentence;
    const start = startOf(sentence);
    if (at < begin || (!said.hasTalk && !start)) return sentence;
    const facts = said.facts.filter((fact) =>
      fact.says === "start"
        ? fact.who.sids.length > 0 || fact.who.meant === "others"
        : happens.has(fact.says) || (fact.says === "unsupported" && fact.isRecognized),
    );
    const gaps = said.gaps.filter(({ isComment }) => !isComment);
    return { ...sentence, said: { ...said, facts, gaps, hasUnreadEvent: false, hasNumbers: false } };
  });
}
