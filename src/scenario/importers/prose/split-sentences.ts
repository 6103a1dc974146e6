/** Splits a text into sentences and parses each one. */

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
  /**
   * Set if the sentence describes a general rule, such as "If the leader fails, a new one is elected". Its facts are
   * stored here instead of in `parsed`, so that the simulation does not crash the leader.
   */
  readonly generalRuleFacts?: readonly Fact[];
}

/** The patterns that end a sentence and a clause. The dot of a list number such as "1." does not end a sentence. */
export const boundaryPatterns = {
  sentence: /[?!。;\n]|(?<!(?:^|[\n。;]|\p{L}:)\s?\d{1,2})\.(?=\s|$)/u,
  clause: /,|:(?=\s)|(?=\s(?:if|when|after|once)\s)/,
} as const;

/** Maximum length of a sentence, in UTF-16 code units. */
export const maxSentenceLength = 1000;

/**
 * Maximum length of prose input, in UTF-16 code units. It limits run time, as each sentence is parsed several times.
 */
export const maxProseLength = 100_000;

/**
 * Splits the text after each match of `end`, except inside parentheses. `from` is the text's offset in the whole input.
 */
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

/**
 * Parses a sentence without checking whether it is a general rule. For example, "If the leader fails, …" is read as a
 * crash to simulate.
 */
export function readAsRealEvent({ text, at }: TextFragment): Sentence {
  const plain = toSimplifiedChinese(text);
  return { text, at, parsed: parseSentence(plain, tokenize(plain)) };
}

export function readSentence({ text, at }: TextFragment): Sentence {
  const plain = toSimplifiedChinese(text);
  const words = tokenize(plain);
  const parsed = parseSentence(plain, words);
  // Check whether the sentence's subject is "it". "When it crashes, …" looks like a general rule, but refers to a
  // server that was named earlier.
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

/**
 * Returns true if a parsed fact is about particular servers. "S3 crashes" is such a fact, but "a follower crashes" is
 * not.
 */
function isAboutSpecificServers(fact: Fact): boolean {
  if (fact.says === "event" || fact.says === "start" || fact.says === "absent") return fact.who.sids.length > 0;
  if (fact.says === "split") return fact.who === undefined;
  return fact.says !== "unsupported" && fact.says !== "count" && fact.says !== "heal";
}
