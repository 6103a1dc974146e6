/** Builds the error for a scenario written in sentences that the parser does not fully understand. */
import { InputError } from "../../../errors/input-error.ts";
import { quote } from "../../../errors/quote-value.ts";
import { positionAt } from "../../../text/lines.ts";
import type { Fact } from "./sentence/statement-types.ts";
import type { Sentence, TextFragment } from "./split-sentences.ts";

/**
 * An error message quotes a whole sentence only up to this length. For a longer sentence, the quote starts near the
 * words that were not understood, so that truncation does not hide them.
 */
const maxQuoted = 60;

/**
 * Returns the part of a sentence to quote in an error about the word at `offset`. A short sentence is quoted in full.
 * For a long one, the quote starts at the word's clause or at the word itself.
 */
function partAt({ text, at }: TextFragment, offset: number): TextFragment {
  if (text.trim().length <= maxQuoted) return { text, at };
  const clause = text.lastIndexOf(",", offset - 1) + 1;
  const from = offset - clause < maxQuoted - 15 ? clause : offset;
  return { text: text.slice(from), at: at + from };
}

/**
 * Returns the first part of the text that was not understood, or undefined if there is none. Such a part has a word
 * that the parser could not use, or a statement that could not be converted to flags (`unused`).
 */
export function findUnaccounted(sentences: readonly Sentence[], unused: readonly Fact[]): TextFragment | undefined {
  const hasFailure = sentences.some(({ parsed }) =>
    parsed.facts.some((fact) => fact.says === "event" && fact.event === "fail"),
  );
  const firstFact = sentences.findIndex(({ parsed }) => parsed.facts.length > 0);
  const lastQuestion = sentences.findLastIndex(({ parsed }) => parsed.isAsked);
  for (const [index, sentence] of sentences.entries()) {
    const { facts, gaps, isOpaque } = sentence.parsed;
    // Reject a sentence that was not understood at all, if it lies between the first statement about the servers and
    // the last question. Sentences outside that range are ignored, because they may be titles or instructions.
    if (isOpaque && firstFact !== -1 && index > firstFact && index < lastQuestion) return sentence;
    // Find the first word that was not understood. A noun such as "the crash" does not count if the text also describes
    // a crash, because the noun only refers to that event.
    const gap = gaps.find(({ word }) => word.kind !== "failure" || !hasFailure);
    const offset = gap?.word.at ?? facts.find((fact) => unused.includes(fact))?.at;
    if (offset !== undefined) return partAt(sentence, offset);
  }
  return undefined;
}

/** Returns the error that quotes `part` of `text` as not understood. */
export function notUnderstood(part: TextFragment, text: string, file: string): InputError {
  const position = positionAt(text, part.at + part.text.search(/\S/));
  return new InputError([{ file, ...position, fault: ["unclearSentence", quote(part.text.trim())] }]);
}
