/** Parses references to servers in a sentence: `servers 2, 3 and 5`, `3号和5号`, `S1 to S4`, `2 of them`. */
import type { Token } from "./tokenize.ts";

/** A phrase that refers to servers, such as "S1 and S2", "the leader", "it" or "two servers". */
export interface ServerReference {
  readonly sids: readonly number[];
  /** The role or pronoun in the phrase, such as "the leader" or "it". The phrase may name sids too. */
  readonly roleOrPronoun?: "leader" | "newLeader" | "followers" | "it" | "others" | "all" | "network";
  /** Set if the user gave a count instead of naming servers. For "two servers crash", the value is 2. */
  readonly any?: number;
  /**
   * True if the user counted only some of the servers, as in "2 followers". Such a count must not be taken as the size
   * of the ensemble.
   */
  readonly isPartOfEnsemble?: boolean;
  /**
   * The position of the last "and" in a list of server ids. For "1, 2 and 3, 4, 5" it is 2, because two ids come first.
   * If the list describes a network partition, this is where the second side begins.
   */
  readonly before?: number;
}

interface Found<What> {
  readonly found: What;
  /** The index of the first token after the parsed phrase. */
  readonly next: number;
}

const isComma = (word: Token | undefined) => word?.kind === "sign" && word.text === ",";
const isRange = (word: Token | undefined) => word?.kind === "from" || (word?.kind === "sign" && /[-~]/.test(word.text));

/** Parses a list of numbers and expands ranges: `8, 8 and 7`, `1 to 5`. */
export function parseNumberList(
  words: readonly Token[],
  from: number,
): Found<readonly number[]> & { readonly before?: number } {
  const found: number[] = [];
  let before: number | undefined;
  let next = from;
  for (let at = from; ; ) {
    const { value, kind } = words[at] ?? {};
    const endsList =
      kind === "number" ? isServerCount(words, at) : words[from]?.kind === "number" && !hasSidSuffix(words, at);
    if (value === undefined || (found.length > 0 && endsList)) break;
    found.push(value);
    next = at + 1;
    const last = words[next + 1];
    if (
      isRange(words[next]) &&
      last?.value !== undefined &&
      last.value > value &&
      last.value - value < maxRangeLength
    ) {
      for (let one = value + 1; one <= last.value; one++) found.push(one);
      next += 2;
    }
    at = next;
    while (isComma(words[at]) || words[at]?.kind === "and") {
      if (words[at]?.kind === "and" && words[at]?.text !== "、") before = found.length;
      at++;
    }
    if (at === next) break;
  }
  return { found, next, ...(before !== undefined && before < found.length && { before }) };
}

/** Detects a Chinese list such as `3、5 号` ("numbers 3 and 5"), in which one final 号 marks all numbers as sids. */
const hasSidSuffix = (words: readonly Token[], at: number) =>
  words[at - 1]?.kind === "and" && /^\d+ ?号$/.test(words[at]?.text ?? "");

const maxRangeLength = 100;

/** Returns true if the number at `at` is a count rather than a sid: `2 servers`, `2台`. */
function isServerCount(words: readonly Token[], at: number): boolean {
  // In `3和5服务器` ("servers 3 and 5"), the number before the noun is a sid, not a count.
  const isListed = words[at - 1]?.kind === "and" && words[at - 2]?.kind === "number";
  if (isListed && /^\p{Script=Han}/u.test(words[at + 1]?.text ?? "") && words[at + 1]?.kind === "kind") return false;
  const following = words[at + 1]?.text === "-" ? words[at + 2] : words[at + 1];
  return (
    following?.kind === "kind" ||
    following?.kind === "unit" ||
    following?.kind === "observer" ||
    following?.kind === "follower"
  );
}

/** Parses a phrase such as `S1 and S2` or `2 servers` at token `from`. Returns undefined if there is none. */
export function parseServerReference(words: readonly Token[], from: number): Found<ServerReference> | undefined {
  const first = words[from];
  if (first?.value === undefined) return undefined;
  if (first.kind === "number" && isServerCount(words, from)) {
    let next = from + 1;
    while (["kind", "unit", "follower"].includes(words[next]?.kind ?? "") || words[next]?.text === "-") next++;
    const isPartOfEnsemble = words.slice(from, next).some(({ kind }) => kind === "follower");
    return { found: { sids: [], any: first.value, ...(isPartOfEnsemble && { isPartOfEnsemble }) }, next };
  }
  const { found: sids, next, before } = parseNumberList(words, from);
  // In Chinese, the noun "server" can come after the id: `SID为3的服务器` is literally "sid-is-3 server". Include that noun
  // in the parsed phrase.
  const end = words.slice(next, next + 4).findIndex(({ kind }) => kind === "kind");
  const isAttached = end !== -1 && words.slice(next, next + end).every(({ text }) => /^(?:的|所在|id)$/.test(text));
  return { found: { sids, ...(before !== undefined && { before }) }, next: isAttached ? next + end + 1 : next };
}

/** Returns true if the token names a server, such as `S3` or `A`. */
export const isServerNameToken = ({ kind, value }: Token) =>
  value !== undefined && (kind === "name" || kind === "letter");
