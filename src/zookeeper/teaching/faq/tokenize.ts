/** A phrase as words that are known, whatever language they are of, and words that are not. */
import type { FaqMessages } from "../../locales/en/faq.ts";

/** A word, or several that belong together, as they stand in the phrase. */
export interface Token {
  readonly text: string;
  /** What it can mean; nothing where nobody knows it. */
  readonly means: ReadonlySet<string>;
}

export type Dictionary = ReadonlyMap<string, ReadonlySet<string>>;

/** Chinese has no blanks between its words: each character is one piece. */
const pieces = /\p{Script=Han}|[a-z]+|\d+|\?/gu;

/**
 * Of words and what each of them means; a word may come more than once.
 *
 * @param further what a word means where the first list does not have it
 */
export function buildDictionary(entries: readonly DictionaryEntry[], further: readonly DictionaryEntry[]): Dictionary {
  return new Map([...meaningsOf(further), ...meaningsOf(entries)]);
}

function meaningsOf(entries: readonly DictionaryEntry[]): Dictionary {
  const all = new Map<string, Set<string>>();
  for (const [word, meaning] of entries) {
    for (const form of formsOf(word)) all.set(form, (all.get(form) ?? new Set()).add(meaning));
  }
  return all;
}

export type DictionaryEntry = readonly [word: string, meaning: string];

/** As it stands, and without its ending. */
function formsOf(word: string): Set<string> {
  const parts = piecesOf(word).map(({ text }) => text);
  return new Set([parts.join(" "), parts.map(stem).join(" ")]);
}

/** The longest known word that begins at each place; English ones in any of their forms. */
export function tokenize(phrase: string, dictionary: Dictionary): Token[] {
  // Every phrase ends as a question does, so that words can be known by standing last.
  const parts = piecesOf(`${phrase.replace(/[\s?？。.!！]+$/, "")} ?`);
  const words: Token[] = [];
  for (let at = 0; at < parts.length; ) {
    const { length, means } = longestAt(parts, at, dictionary);
    const [first, last] = [parts[at], parts[at + length - 1]];
    const text = phrase.slice(first?.at, last && last.at + last.text.length);
    if (first?.text !== "?") words.push({ text, means });
    at += length;
  }
  return words;
}

/** No known word has more pieces. */
const longest = 8;

function longestAt(parts: readonly Piece[], at: number, dictionary: Dictionary) {
  for (let length = Math.min(longest, parts.length - at); length > 0; length--) {
    const texts = parts.slice(at, at + length).map(({ text }) => text);
    const forms = new Set([texts.join(" "), texts.map(stem).join(" ")]);
    const means = new Set([...forms].flatMap((form) => [...(dictionary.get(form) ?? [])]));
    if (means.size > 0) return { length, means };
  }
  const isNumber = /^\d/.test(parts[at]?.text ?? "");
  return { length: 1, means: new Set<string>(isNumber ? ["howMany" satisfies keyof FaqMessages] : []) };
}

interface Piece {
  readonly text: string;
  readonly at: number;
}

function piecesOf(phrase: string): Piece[] {
  return [...phrase.toLowerCase().matchAll(pieces)].map(({ 0: text, index: at }) => ({ text, at }));
}

/** `elects`, `elected` and `electing` are one word. */
function stem(word: string): string {
  return word.replace(/(?<=^[a-z]{3,})(?:ing|ed|es|s|e)$/, "");
}
