/** Who is meant by some words of a sentence: `servers 2, 3 and 5`, `3号和5号`, `S1 to S4`, `2 of them`. */
import type { Token } from "./tokenize.ts";

/** Those of whom something is said. */
export interface ServerReference {
  readonly sids: readonly number[];
  /** Who is meant beside them, without a number. */
  readonly meant?: "leader" | "newLeader" | "followers" | "it" | "others" | "all" | "network";
  /** So many, whichever they are. */
  readonly any?: number;
  /** These are not all that there are: `2 followers`. */
  readonly isPart?: boolean;
  /** How the list can be divided: how many stand before its last "and". */
  readonly before?: number;
}

interface Found<What> {
  readonly found: What;
  /** The first word behind it. */
  readonly next: number;
}

const isComma = (word: Token | undefined) => word?.kind === "sign" && word.text === ",";
const isRange = (word: Token | undefined) => word?.kind === "from" || (word?.kind === "sign" && /[-~]/.test(word.text));

/** Numbers one after another, with ranges written out: `8, 8 and 7`, `1 to 5`. */
export function parseNumberList(
  words: readonly Token[],
  from: number,
): Found<readonly number[]> & { readonly before?: number } {
  const found: number[] = [];
  let before: number | undefined;
  let next = from;
  for (let at = from; ; ) {
    const { value, kind } = words[at] ?? {};
    const isOther = kind === "number" ? isCounted(words, at) : words[from]?.kind === "number" && !isNumbered(words, at);
    if (value === undefined || (found.length > 0 && isOther)) break;
    found.push(value);
    next = at + 1;
    const last = words[next + 1];
    if (isRange(words[next]) && last?.value !== undefined && last.value > value && last.value - value < mostInRange) {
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

/** `3、5 号`: the last of a list says what all are. */
const isNumbered = (words: readonly Token[], at: number) =>
  words[at - 1]?.kind === "and" && /^\d+ ?号$/.test(words[at]?.text ?? "");

const mostInRange = 100;

/** Whether the number there says how many: `2 servers`, `2台`. */
function isCounted(words: readonly Token[], at: number): boolean {
  // `3和5服务器`
  const isListed = words[at - 1]?.kind === "and" && words[at - 2]?.kind === "number";
  if (isListed && /^\p{Script=Han}/u.test(words[at + 1]?.text ?? "") && words[at + 1]?.kind === "kind") return false;
  const behind = words[at + 1]?.text === "-" ? words[at + 2] : words[at + 1];
  return (
    behind?.kind === "kind" || behind?.kind === "unit" || behind?.kind === "observer" || behind?.kind === "follower"
  );
}

/** The servers whom the words from there on name; undefined where they name none. */
export function parseServerReference(words: readonly Token[], from: number): Found<ServerReference> | undefined {
  const first = words[from];
  if (first?.value === undefined) return undefined;
  if (first.kind === "number" && isCounted(words, from)) {
    let next = from + 1;
    while (["kind", "unit", "follower"].includes(words[next]?.kind ?? "") || words[next]?.text === "-") next++;
    const isPart = words.slice(from, next).some(({ kind }) => kind === "follower");
    return { found: { sids: [], any: first.value, ...(isPart && { isPart }) }, next };
  }
  const { found: sids, next, before } = parseNumberList(words, from);
  // `SID为3的服务器`, `3和5所在的机器`
  const end = words.slice(next, next + 4).findIndex(({ kind }) => kind === "kind");
  const isAttached = end !== -1 && words.slice(next, next + end).every(({ text }) => /^(?:的|所在|id)$/.test(text));
  return { found: { sids, ...(before !== undefined && { before }) }, next: isAttached ? next + end + 1 : next };
}
