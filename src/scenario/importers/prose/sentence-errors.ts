/** Builds the error for a scenario written in sentences that the parser does not fully understand. */
import { InputError } from "../../../errors/input-error.ts";
import { quote } from "../../../errors/quote-value.ts";
import { positionAt } from "../../../text/lines.ts";
import type { Fact } from "./sentence/facts.ts";
import type { Sentence, TextFragment } from "./split-sentences.ts";

/**
 * Maximum length of a sentence that an error quotes in full. `quote` truncates longer text, which could hide the part
 * that was not understood.
 */
const maxQuoted = 60;

/**
 * Returns the text to quote in an error: the whole sentence if it is short, and otherwise the part from the clause that
 * contains `offset`.
 */
function partAt({ text, at }: TextFragment, offset: number): TextFragment {
  if (text.trim().length <= maxQuoted) return { text, at };
  const clause = text.lastIndexOf(",", offset - 1) + 1;
  const from = offset - clause < maxQuoted - 15 ? clause : offset;
  return { text: text.slice(from), at: at + from };
}

/**
 * Returns the first part of the text that was not understood: it has a word that the parser did not use, or one of the
 * `unused` statements, which could not be converted to flags.
 */
export function findUnaccounted(sentences: readonly Sentence[], unused: readonly Fact[]): TextFragment | undefined {
  const hasFailure = sentences.some(({ parsed }) =>
    parsed.facts.some((fact) => fact.says === "event" && fact.event === "fail"),
  );
  const firstFact = sentences.findIndex(({ parsed }) => parsed.facts.length > 0);
  const lastQuestion = sentences.findLastIndex(({ parsed }) => parsed.isAsked);
  for (const [index, sentence] of sentences.entries()) {
    const { facts, gaps, isOpaque } = sentence.parsed;
    // Reject an unknown sentence between the first statement and the last question, because it belongs to the exercise.
    // Earlier ones may be titles, and later ones instructions.
    if (isOpaque && firstFact !== -1 && index > firstFact && index < lastQuestion) return sentence;
    // Allow an unparsed noun such as "the crash" if another sentence describes a crash, since the noun only refers to
    // it.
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
