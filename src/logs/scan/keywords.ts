import type { Pattern } from "../model/log-record-types.ts";

/** If a log line has more keywords than this, all message patterns are tried on it. */
const maxWords = 8;
const maxTrieNodes = 1000;

/**
 * A cache entry that says which patterns to try on a log line that contains certain keywords. The entries form a trie:
 * each child adds one more keyword.
 */
interface TrieNode {
  readonly keywordIndexes: ReadonlySet<number>;
  readonly patterns: readonly Pattern[];
  readonly next: Map<number, TrieNode>;
}

/**
 * Finds the message patterns that can match a log line, based on the line's keywords. This usually leaves only one or
 * two patterns to try.
 */
export class KeywordIndex {
  readonly words: readonly string[];
  readonly #patterns: readonly Pattern[];
  readonly #root: TrieNode = { keywordIndexes: new Set(), patterns: [], next: new Map() };
  #nodeCount = 0;

  /** @param extraKeywords keywords to search for, although no message pattern uses them */
  constructor(patterns: readonly Pattern[], extraKeywords: readonly string[]) {
    this.#patterns = patterns;
    this.words = [...new Set([...patterns.flatMap((pattern) => pattern.words), ...extraKeywords])];
  }

  /**
   * Returns the log message patterns that use any of the given keywords, in order of priority. Returns all patterns if
   * there are too many keywords or the cache is full.
   */
  of(found: readonly number[]): readonly Pattern[] {
    if (found.length > maxWords) return this.#patterns;
    let node = this.#root;
    for (const word of found) {
      const next = node.next.get(word) ?? this.#addChild(node, word);
      if (!next) return this.#patterns;
      node = next;
    }
    return node.patterns;
  }

  #addChild(node: TrieNode, word: number): TrieNode | undefined {
    if (this.#nodeCount === maxTrieNodes) return undefined;
    this.#nodeCount++;
    const keywordIndexes = new Set([...node.keywordIndexes, word]);
    const words = new Set([...keywordIndexes].map((number) => this.words[number]));
    const patterns = this.#patterns.filter((pattern) => pattern.words.some((each) => words.has(each)));
    const next = { keywordIndexes, patterns, next: new Map() };
    node.next.set(word, next);
    return next;
  }
}
