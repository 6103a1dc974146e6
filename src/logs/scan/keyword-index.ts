import type { Pattern } from "../model/record.ts";

/** If a log line has more keywords than this, all message patterns are tried on it. */
const maxWords = 8;
const maxTrieNodes = 1000;

/**
 * A cache entry for one combination of keywords. `patterns` can match a line that has those keywords. `next` leads to
 * the combinations with one more keyword.
 */
interface TrieNode {
  readonly numbers: ReadonlySet<number>;
  readonly patterns: readonly Pattern[];
  readonly next: Map<number, TrieNode>;
}

/**
 * Finds the message patterns that can match a log line, based on the line's keywords. This usually leaves one or two of
 * about a hundred patterns.
 */
export class KeywordIndex {
  /** All keywords to search for in a log. */
  readonly words: readonly string[];
  readonly #patterns: readonly Pattern[];
  readonly #root: TrieNode = { numbers: new Set(), patterns: [], next: new Map() };
  #choices = 0;

  /** @param others extra search keywords that belong to no message pattern */
  constructor(patterns: readonly Pattern[], others: readonly string[]) {
    this.#patterns = patterns;
    this.words = [...new Set([...patterns.flatMap((pattern) => pattern.words), ...others])];
  }

  /**
   * Returns the patterns that use any of the given keywords. The patterns keep their order of priority.
   *
   * @param found the keywords in a log line, as indexes into `words`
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
