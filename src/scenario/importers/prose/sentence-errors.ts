/** Builds the error for a text that is not fully understood. */
import { InputError } from "../../../errors/input-error.ts";
import { quote } from "../../../errors/quote-value.ts";
import { positionAt } from "../../../text/lines.ts";
import type { Fact } from "./facts.ts";
import type { Sentence, TextFragment } from "./split-sentences.ts";

/** `quote` cuts off longer text, which could hide the part that was not understood. */
const maxQuoted = 60;

/** Returns the sentence if it is short. Otherwise returns its rest, from the clause that contains `offset`. */
function partAt({ text, at }: TextFragment, offset: number): TextFragment {
  if (text.trim().length <= maxQuoted) return { text, at };
  const clause = text.lastIndexOf(",", offset - 1) + 1;
  const from = offset - clause < maxQuoted - 15 ? clause : offset;
  return { text: text.slice(from), at: at + from };
}

/** Returns the first part of the text with a word that no fact accounts for, or with one of the `unused` facts. */
export function findUnaccounted(sentences: readonly Sentence[], unused: readonly Fact[]): TextFragment | undefined {
  const hasFailure = sentences.some(({ parsed }) =>
    parsed.facts.some((fact) => fact.says === "event" && fact.event === "fail"),
  );
  const firstFact = sentences.findIndex(({ parsed }) => parsed.facts.length > 0);
  const lastQuestion = sentences.findLastIndex(({ parsed }) => parsed.isAsked);
  for (const [index, sentence] of sentences.entries()) {
    const { facts, gaps, isOpaque } = sentence.parsed;
    // Titles come before the facts, and instructions after the question. A sentence between them belongs to the exercise.
    if (isOpaque && firstFact !== -1 && index > firstFact && index < lastQuestion) return sentence;
    // "After the crash" refers to a failure that another sentence describes.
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
