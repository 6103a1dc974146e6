import type { Pattern } from "../model/log-record-types.ts";

/** If a line has more keywords than this, all patterns are tried on it. */
const maxWords = 8;
const maxTrieNodes = 1000;

/** The patterns to try on a line with certain keywords. Each child adds one keyword. */
interface TrieNode {
  readonly keywordIndexes: ReadonlySet<number>;
  readonly patterns: readonly Pattern[];
  readonly next: Map<number, TrieNode>;
}

/** Narrows the patterns down by a line's keywords, usually to one or two. */
export class KeywordIndex {
  readonly words: readonly string[];
  readonly #patterns: readonly Pattern[];
  readonly #root: TrieNode = { keywordIndexes: new Set(), patterns: [], next: new Map() };
  #nodeCount = 0;

  constructor(patterns: readonly Pattern[], extraKeywords: readonly string[]) {
    this.#patterns = patterns;
    this.words = [...new Set([...patterns.flatMap((pattern) => pattern.words), ...extraKeywords])];
  }

  /** Returns the patterns in order of priority, or all of them if there are too many keywords or the cache is full. */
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
