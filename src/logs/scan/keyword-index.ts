/** Which patterns can know a line. */
import type { Pattern } from "../model/record.ts";

/** A line with more words that are sought is held against all patterns, and so are those beyond so many combinations. */
const maxWords = 8;
const maxChoices = 1000;

/** What the words of a line leave to choose from, and what each further word makes of it. */
interface Choice {
  readonly numbers: ReadonlySet<number>;
  readonly patterns: readonly Pattern[];
  readonly next: Map<number, Choice>;
}

/** Chooses patterns by the words that were found in a line: a line is an expression or two then, and not a hundred. */
export class KeywordIndex {
  /** All that are sought. */
  readonly words: readonly string[];
  readonly #patterns: readonly Pattern[];
  readonly #root: Choice = { numbers: new Set(), patterns: [], next: new Map() };
  #choices = 0;

  /** @param others words of no pattern */
  constructor(patterns: readonly Pattern[], others: readonly string[]) {
    this.#patterns = patterns;
    this.words = [...new Set([...patterns.flatMap((pattern) => pattern.words), ...others])];
  }

  /**
   * @param found the words of a line, by their places in `words`
   * @returns the patterns that have one of them, in their order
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

  #after(choice: Choice, word: number): Choice | undefined {
    if (this.#choices === maxChoices) return undefined;
    this.#choices++;
    const numbers = new Set([...choice.numbers, word]);
    const words = new Set([...numbers].map((number) => this.words[number]));
    const patterns = this.#patterns.filter((pattern) => pattern.words.some((each) => words.has(each)));
    const next = { numbers, patterns, next: new Map() };
    choice.next.set(word, next);
    return next;
  }
}
