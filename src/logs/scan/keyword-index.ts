import type { Pattern } from "../model/record.ts";

/**
 * Two limits of the keyword index: the number of keywords in one log line, and the number of cached keyword
 * combinations. If either is exceeded, all message patterns are tried on the line.
 */
const maxWords = 8;
const maxTrieNodes = 1000;

/**
 * A node in a trie of keyword combinations. `patterns` has the message patterns to try on a log line with these
 * keywords. `next` leads to the combinations with one more keyword.
 */
interface TrieNode {
  readonly numbers: ReadonlySet<number>;
  readonly patterns: readonly Pattern[];
  readonly next: Map<number, TrieNode>;
}

/**
 * Looks up which message patterns can match a log line, given the keywords found in that line. Usually only one or two
 * of the hundred patterns then need to run.
 */
export class KeywordIndex {
  /** All keywords to search for in a log. */
  readonly words: readonly string[];
  readonly #patterns: readonly Pattern[];
  readonly #root: TrieNode = { numbers: new Set(), patterns: [], next: new Map() };
  #choices = 0;

  /**
   * Builds the index from the keywords of `patterns`.
   *
   * @param others extra search keywords that belong to no message pattern
   */
  constructor(patterns: readonly Pattern[], others: readonly string[]) {
    this.#patterns = patterns;
    this.words = [...new Set([...patterns.flatMap((pattern) => pattern.words), ...others])];
  }

  /**
   * Returns the message patterns that have one of the keywords found in a log line, in their original order.
   *
   * @param found the keywords in the line, as indexes into `words`
   */
  of(found: readonly number[]): readonly Pattern[] {
    if (found.length > maxWords) return this.#patterns;
    let choice = this.#root;
    for (const word of found) {
      const next = choice.next.get(word) ?? this.#after(choice, word);
      if (!next) return this.#patterns;
      choice = next;
    }
    return choice.patterns;
  }

  #after(choice: TrieNode, word: number): TrieNode | undefined {
    if (this.#choices === maxTrieNodes) return undefined;
    this.#choices++;
    const numbers = new Set([...choice.numbers, word]);
    const words = new Set([...numbers].map((number) => this.words[number]));
    const patterns = this.#patterns.filter((pattern) => pattern.words.some((each) => words.has(each)));
    const next = { numbers, patterns, next: new Map() };
    choice.next.set(word, next);
    return next;
  }
}
