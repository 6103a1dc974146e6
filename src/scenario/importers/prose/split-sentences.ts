import { isGeneralStatement } from "./detect-irrelevant-sentences.ts";
import { type ParsedSentence, parseSentence } from "./sentence/parse-sentence.ts";
import type { Fact } from "./sentence/statement-types.ts";
import { tokenize } from "./sentence/tokenize.ts";
import { toSimplifiedChinese } from "./to-simplified.ts";

export interface TextFragment {
  readonly text: string;
  readonly at: number;
}

export interface Sentence extends TextFragment {
  readonly parsed: ParsedSentence;
  /** The facts of a rule such as "If the leader fails, a new one is elected", which are kept out of `parsed`. */
  readonly generalRuleFacts?: readonly Fact[];
}

/** The dot of a list number such as "1." does not end a sentence. */
export const boundaryPatterns = {
  sentence: /[?!。;\n]|(?<!(?:^|[\n。;]|\p{L}:)\s?\d{1,2})\.(?=\s|$)/u,
  clause: /,|:(?=\s)|(?=\s(?:if|when|after|once)\s)/,
} as const;

export const maxSentenceLength = 1000;

/** Limits the run time, as each sentence is parsed several times. */
export const maxProseLength = 100_000;

/** Splits after each match of `end`, except inside parentheses. `from` is the text's offset in the whole input. */
export function splitAtBoundaries(text: string, from: number, end: RegExp): readonly TextFragment[] {
  const parts: TextFragment[] = [];
  let begin = 0;
  for (const { 0: found, index } of text.matchAll(new RegExp(String.raw`\([^()\n]*\)|${end.source}`, "gimu"))) {
    if (found.startsWith("(")) continue;
    const to = index + found.length;
    parts.push({ text: text.slice(begin, to), at: from + begin });
    begin = to;
  }
  return [...parts, { text: text.slice(begin), at: from + begin }].filter((part) => part.text.trim() !== "");
}

/** Reads even a general rule, such as "If the leader fails, …", as an event to simulate. */
export function readAsRealEvent({ text, at }: TextFragment): Sentence {
  const plain = toSimplifiedChinese(text);
  return { text, at, parsed: parseSentence(plain, tokenize(plain)) };
}

export function readSentence({ text, at }: TextFragment): Sentence {
  const plain = toSimplifiedChinese(text);
  const words = tokenize(plain);
  const parsed = parseSentence(plain, words);
  // "When it crashes, …" looks like a general rule, but refers to a server that was named earlier.
  const subject = words.find(({ kind }) => /^(?:it|leader|follower|observer|kind|others|all|elected)$/.test(kind));
  const refersBack = subject?.text === "it" || subject?.text === "它";
  if (
    parsed.hasQuestion ||
    (refersBack && parsed.facts.some(({ says }) => says === "event")) ||
    parsed.facts.some(isAboutSpecificServers) ||
    !isGeneralStatement(plain, words)
  )
    return { text, at, parsed };
  return {
    text,
    at,
    parsed: {
      ...parsed,
      facts: [],
      unparsedWords: [],
      isUnknownSentence: false,
      hasUnreadEvent: false,
      hasUnknownNumbers: false,
    },
    generalRuleFacts: parsed.facts,
  };
}

function isAboutSpecificServers(fact: Fact): boolean {
  if (fact.says === "event" || fact.says === "start" || fact.says === "absent") return fact.who.sids.length > 0;
  if (fact.says === "split") return fact.who === undefined;
  return fact.says !== "unsupported" && fact.says !== "count" && fact.says !== "heal";
}
