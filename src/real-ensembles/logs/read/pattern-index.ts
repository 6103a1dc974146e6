import { templateKeyword } from "../layout/logback-json.ts";
import type { Pattern } from "../records.ts";
import { fileHeadingKeywords, idKeywords } from "./line-author.ts";
import { LineCache } from "./line-cache.ts";
import { LineReader } from "./line-parser.ts";
import type { FoundLine } from "./line-scanner.ts";

export interface LineParser {
  readonly lines: LineReader;
  readonly patterns: KeywordIndex;
  readonly cache: LineCache;
}

const parsers = new WeakMap<readonly Pattern[], LineParser>();

export function lineParserFor(all: readonly Pattern[]): LineParser {
  const parser = parsers.get(all) ?? buildParser(all);
  parsers.set(all, parser);
  return parser;
}

function buildParser(all: readonly Pattern[]): LineParser {
  const lines = new LineReader(all, idKeywords);
  const patterns = new KeywordIndex(all, [...idKeywords, ...fileHeadingKeywords, templateKeyword]);
  const readPlain = (found: FoundLine) => {
    if (!found.isPlain()) return undefined;
    const text = found.text();
    return lines.splitJoinedLines(text).length > 1 ? undefined : lines.read(text, patterns.of(found.words));
  };
  return { lines, patterns, cache: new LineCache(readPlain) };
}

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
  /** The first of `words`, up to those of routine messages. */
  readonly rareWords: readonly string[];
  readonly #patterns: readonly Pattern[];
  readonly #root: TrieNode = { keywordIndexes: new Set(), patterns: [], next: new Map() };
  #nodeCount = 0;

  constructor(patterns: readonly Pattern[], extraKeywords: readonly string[]) {
    this.#patterns = patterns;
    const rare = patterns.flatMap(({ words, isRoutine }) => (isRoutine ? [] : words));
    this.rareWords = [...new Set([...rare, ...extraKeywords])];
    this.words = [...new Set([...this.rareWords, ...patterns.flatMap(({ words }) => words)])];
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
