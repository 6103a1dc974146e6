import { hasKind, type Token, type TokenKind } from "./tokenize.ts";

/** The words around a verb, up to a comma, "and", or a word such as "then". */
export interface Clause {
  readonly words: readonly Token[];
  readonly beforeVerb: readonly Token[];
  readonly afterVerb: readonly Token[];
  /** What ends the previous clause, such as "after" in "after S3 crashes". */
  readonly opener: Token | undefined;
  /** What ends this clause, such as 后 in `3号宕机后`. */
  readonly closer: Token | undefined;
}

export const isClausePunctuation = ({ kind, text }: Token) => kind === "sign" && /[,:;()]/.test(text);

export const isBoundary = (word: Token) =>
  isClausePunctuation(word) || word.kind === "joint" || (word.kind === "and" && word.text === "and");

const verbKinds: readonly TokenKind[] = [
  ...(["is", "down", "lose", "back", "pause", "resume", "cut", "start", "up"] as const),
  ...(["elected", "talk", "work", "zxid", "epoch"] as const),
];

/** Whether the word says something about the servers before it. Chinese needs no verb in `1号zxid=8`. */
export const isPredicate = (word: Token | undefined) => hasKind(word, verbKinds);

/** The range [start, end) of the phrase around the word at `index`. */
export function rangeAround(
  words: readonly Token[],
  index: number,
  isEnd: (word: Token) => boolean,
): readonly [number, number] {
  const end = words.findIndex((word, at) => at > index && isEnd(word));
  return [words.findLastIndex((word, at) => at < index && isEnd(word)) + 1, end === -1 ? words.length : end];
}

export function findClause(words: readonly Token[], verbIndex: number): Clause {
  const [start, end] = rangeAround(words, verbIndex, isBoundary);
  return {
    words: words.slice(start, end),
    beforeVerb: words.slice(start, verbIndex),
    afterVerb: words.slice(verbIndex + 1, end),
    opener: words[start - 1],
    closer: words[end],
  };
}
