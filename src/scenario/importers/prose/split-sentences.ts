/** A text as sentences, each with what it says. */

import type { Fact } from "./facts.ts";
import { isGeneralStatement } from "./general-statements.ts";
import { type ParsedSentence, parseSentence } from "./parse-sentence.ts";
import { toSimplifiedChinese } from "./to-simplified-chinese.ts";
import { tokenize } from "./tokenize.ts";

export interface TextFragment {
  readonly text: string;
  readonly at: number;
}

export interface Sentence extends TextFragment {
  readonly said: ParsedSentence;
  /** What it says of elections in general. */
  readonly general?: readonly Fact[];
}

/** What ends a sentence, and what begins another part of it; what stands in brackets belongs to a server. */
export const boundaryPatterns = {
  sentence: /[?!。;\n]|(?<!(?:^|[\n。;]|\p{L}:)\s?\d{1,2})\.(?=\s|$)/u,
  clause: /,|:(?=\s)|(?=\s(?:if|when|after|once)\s)/,
} as const;

/** No sentence is longer, in UTF-16 units. */
export const maxSentenceLength = 1000;

/** No article is longer, and each sentence is read in several ways. */
export const maxProseLength = 100_000;

/** Each with the sign behind it. */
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

/** Parses a clause that is known to be about these servers, even if it would be a general rule by itself. */
export function readSpecific({ text, at }: TextFragment): Sentence {
  const plain = toSimplifiedChinese(text);
  return { text, at, said: parseSentence(plain, tokenize(plain)) };
}

export function readSentence({ text, at }: TextFragment): Sentence {
  const plain = toSimplifiedChinese(text);
  const words = tokenize(plain);
  const said = parseSentence(plain, words);
  // In "When it crashes, …", "it" is a server of an earlier sentence.
  const subject = words.find(({ kind }) => /^(?:it|leader|follower|observer|kind|others|all|elected)$/.test(kind));
  const refersBack = subject?.text === "it" || subject?.text === "它";
  if (
    said.isAsked ||
    (refersBack && said.facts.some(({ says }) => says === "event")) ||
    said.facts.some(isOfServers) ||
    !isGeneralStatement(plain, words)
  )
    return { text, at, said };
  return {
    text,
    at,
    said: { ...said, facts: [], gaps: [], isOpaque: false, hasUnreadEvent: false, hasNumbers: false },
    general: said.facts,
  };
}

/** Whether it is said of servers that are named. */
function isOfServers(fact: Fact): boolean {
  if (fact.says === "event" || fact.says === "start" || fact.says === "absent") return fact.who.sids.length > 0;
  if (fact.says === "split") return fact.who === undefined;
  return fact.says !== "unsupported" && fact.says !== "count" && fact.says !== "heal";
}
