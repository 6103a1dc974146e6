/** A full-text search in a few short texts, for a question that no pattern covers. */
import type { Language } from "../../../core/messages/languages.ts";
import { splitIntoWords } from "./look-up.ts";
import { framingMeanings } from "./search-lessons.ts";
import { stem } from "./tokenize.ts";

/** Such as S4, 207 or 1:0. The dictionary would give them all the same meaning. */
const serverOrNumber = /(?:\bS)?\d+(?::\d+)?/gi;

/** Nearly every text has these, so they say nothing about its topic. */
const commonMeanings = [...framingMeanings, "server", "leader", "not", "howMany", "few", "only"];

/** One shared word is often chance. */
const minSharedWords = 2;

/**
 * The text that has the most words of the question, or their synonyms. The earlier one wins a tie.
 * A guess may win with any number of them, but one of the others needs half.
 */
export function searchTexts<Item extends { readonly text: string }>(
  question: string,
  guesses: readonly Item[],
  others: readonly Item[],
  language: Language,
): Item | undefined {
  const asked = listTopicWords(question, language);
  const score = (item: Item) => {
    const known = new Set(listTopicWords(item.text, language).flat());
    return { item, shared: asked.filter((senses) => senses.some((sense) => known.has(sense))).length };
  };
  const needed = Math.max(minSharedWords, asked.length / 2);
  const scored = [...guesses.map(score), ...others.map(score).filter(({ shared }) => shared >= needed)];
  return scored.toSorted((a, b) => b.shared - a.shared)[0]?.item;
}

/** Each word is the list of its meanings. A word that the dictionary lacks means only itself. */
function listTopicWords(text: string, language: Language): string[][] {
  const words = splitIntoWords(text.replace(serverOrNumber, " "), language).map(({ text, meanings }) =>
    meanings.size === 0
      ? [stem(text.toLowerCase())]
      : [...meanings].filter((meaning) => !commonMeanings.includes(meaning)),
  );
  const numbers = [...new Set(text.toUpperCase().match(serverOrNumber))].map((number) => [number]);
  return [...numbers, ...words.filter((senses) => senses.length > 0)];
}
