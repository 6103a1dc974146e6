import { findUnparsedWords, isUnknownAndOffTopic, type UnparsedWord } from "./find-unparsed-words.ts";
import { isServerNameToken } from "./parse-server-reference.ts";
import { ParserState } from "./parser-state.ts";
import type { Fact } from "./statement-types.ts";
import { tokenHandlers } from "./token-parsers.ts";
import type { Token, TokenKind } from "./tokenize.ts";
import { findReferenceAtCursor, finishSubject, readServerReference } from "./track-sentence-subject.ts";

export interface ParsedSentence {
  readonly facts: readonly Fact[];
  readonly hasQuestion: boolean;
  /** The sentence has an important word such as "crash", but no statement or question was found in it. */
  readonly hasUnreadEvent: boolean;
  readonly unparsedWords: readonly UnparsedWord[];
  /** Nothing was understood, as in "The power goes out". */
  readonly isUnknownSentence: boolean;
  readonly hasUnknownNumbers: boolean;
  readonly namedSids: readonly number[];
  readonly mentionsVoting: boolean;
}

/** These affect who wins the election, so they must not be overlooked. */
const significantKinds: ReadonlySet<TokenKind> = new Set<TokenKind>([
  ...(["down", "lose", "back", "pause", "wipe", "observer", "cut", "split", "network", "weight"] as const),
]);

const isAboutVoting = ({ kind }: Token) =>
  kind === "talk" || kind === "elected" || kind === "follower" || kind === "leader";

export function parseSentence(text: string, words: readonly Token[]): ParsedSentence {
  const state = new ParserState(words, text.includes("?"));
  // A yes/no question, such as `Is S3 the leader?`
  if (state.hasQuestionMark && /^(?:is|are)$/.test(words[0]?.text ?? "")) state.markQuestion();
  while (state.at < words.length) readNextWord(state);
  finishSubject(state);
  if (state.expectedList === "observers") state.refuse();
  if (!state.hasQuestion && state.facts.length > 0 && hasUnknownVerb(words)) state.refuseUnknown();
  const isRead = state.facts.length > 0 || state.hasQuestion;
  const { facts, hasQuestion, hasUnknownNumbers, consumed, actions, claims } = state;
  return {
    facts,
    hasQuestion,
    hasUnreadEvent: !isRead && words.some(({ kind }) => significantKinds.has(kind)),
    isUnknownSentence: !isRead && isUnknownAndOffTopic(text, words),
    unparsedWords: findUnparsedWords(text, { words, consumed, actions, claims }),
    hasUnknownNumbers,
    namedSids: words.filter(isServerNameToken).map(({ value = 0 }) => value),
    mentionsVoting: words.some(isAboutVoting),
  };
}

function readNextWord(state: ParserState): void {
  const word = state.words[state.at];
  if (!word) return;
  state.currentToken = state.at;
  const who = findReferenceAtCursor(state);
  if (who) {
    readServerReference(state, who.found, who.next);
    for (let at = state.currentToken; at < state.at; at++) state.subjectWords.push(at);
    return;
  }
  state.at++;
  tokenHandlers[word.kind]?.(state, word);
}

/** In a later clause, as in `S3 is the leader and explodes` or `服务器3是leader，炸了`. */
function hasUnknownVerb(words: readonly Token[]): boolean {
  const isEnd = ({ kind, text }: Token) =>
    kind === "and" || kind === "joint" || (kind === "sign" && /[,;:]/.test(text));
  let hasOnlyUnknownWords = false;
  let isFirst = true;
  let hasVerb = false;
  for (const word of [...words, undefined]) {
    if (!word || isEnd(word)) {
      if (!isFirst && hasOnlyUnknownWords && hasVerb) return true;
      [hasOnlyUnknownWords, isFirst, hasVerb] = [true, false, false];
    } else if (word.kind === "word") hasVerb ||= /[a-z](?:s|ed)$/.test(word.text);
    else if (word.text === "了") hasVerb = true;
    else if (word.kind !== "fill" && word.kind !== "sign") hasOnlyUnknownWords = false;
  }
  return false;
}
