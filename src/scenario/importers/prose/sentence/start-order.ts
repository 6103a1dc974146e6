import { clauseAround } from "./find-unparsed-words.ts";
import { parseServerReference } from "./parse-server-reference.ts";
import type { ParserState } from "./parser-state.ts";
import type { Token } from "./tokenize.ts";
import { finishSubject, hasUnparsedSubject, isSpecific } from "./track-sentence-subject.ts";

/** "S3 does not start" means that S3 stays down. */
export function readStart(state: ParserState): void {
  const { subject } = state;
  if (state.isInQuestion) {
    // "Who leads after startup?" needs no step.
    if (!isSpecific(subject)) state.consume();
    return;
  }
  if (state.isNegated) {
    if (subject && !hasUnparsedSubject(state)) state.add({ says: "absent", who: subject });
    state.consumeNegation();
  } else if (
    state.expectedList === "order" ||
    (subject?.roleOrPronoun === "it" && state.isNear("inTurn")) ||
    state.facts.some((fact) => fact.says === "start" && fact.inOrder && fact.who === subject)
  ) {
    // In "S1, S2 and S3 in turn start", "in turn" has already recorded the starts.
    state.consume();
  } else {
    const isLate =
      /join|加入/.test(state.words[state.at - 1]?.text ?? "") ||
      (state.words.some(({ kind, text }) => kind === "joint" && /^(?:after|once|[之以]?[后後])$/.test(text)) &&
        state.words.some(({ kind, text }) => kind === "elected" || /election|选举/.test(text)));
    const isLast = clauseAround(state.words, state.currentToken).some(
      ({ kind, text }) => kind === "last" && text !== "later",
    );
    const when = isLast
      ? "last"
      : isLate || state.isNear("last")
        ? "later"
        : state.isNear("first")
          ? "first"
          : undefined;
    const following = subject && subject.any === undefined ? undefined : parseServerReference(state.words, state.at);
    // In `3 servers: start S1, then S2`, finish the old subject, so that 3 is recorded as the ensemble's size.
    if (following) finishSubject(state);
    const who = following?.found ?? subject;
    state.at = following?.next ?? state.at;
    // "At startup" names no server, and all start by default.
    if (
      !who &&
      !clauseAround(state.words, state.currentToken).some(
        ({ kind, text }) => kind === "unit" || /^(?:an?|word)$/.test(text) || kind === "word",
      )
    )
      state.consume();
    // "5 servers start with S3" is not supported.
    const hasNumbersAfterVerb =
      who === subject &&
      clauseAround(state.words, state.currentToken).some(
        ({ at, value }) => value !== undefined && at > (state.words[state.currentToken]?.at ?? 0),
      ) &&
      !state.isNear("inTurn") &&
      !state.isNear("zxid");
    if (who?.any !== undefined && hasNumbersAfterVerb) state.refuse();
    else if (who?.any !== undefined) state.add({ says: "count", count: who.any });
    const opener = state.words[state.words.indexOf(clauseAround(state.words, state.currentToken)[0] as Token) - 1];
    const isFurther = opener?.kind === "joint" && /then|后|再|接着/.test(opener.text);
    if (who && who.any === undefined) state.add({ says: "start", who, isFurther, ...(when && { when }) });
  }
  state.hasPredicate = true;
}

/** Handles "one after another" or "in the order". A descending order is rejected. */
export function readStartOrder(state: ParserState): void {
  const { subject } = state;
  const isDescending = state.words.some(({ kind, value }, at) => {
    const [to, last] = state.words.slice(at + 1, at + 3);
    return /^(?:name|number)$/.test(kind) && to?.kind === "from" && (value ?? 0) > (last?.value ?? Infinity);
  });
  if (
    isDescending ||
    /descending|reverse|highest|largest|biggest|最大|大到小|高到低|[倒逆]序/.test(
      state.words.map(({ text }) => text).join(""),
    )
  ) {
    state.refuse();
    return;
  }
  // "S5 and S4 crash in turn" is left to `readEvent`.
  if (subject && (state.isNear("down") || state.isNear("back") || state.isNear("pause"))) {
    if (subject.sids.length > 1) state.consume();
    return;
  }
  if (subject && subject.sids.length > 1) {
    const last = state.facts.at(-1);
    if (last?.says === "start" && last.who === subject) state.facts.pop();
    state.add({ says: "start", who: subject, inOrder: true });
  } else {
    while (
      ["is", "fill", "sign", "start"].includes(state.words[state.at]?.kind ?? "") &&
      state.words[state.at]?.text !== ","
    )
      state.at++;
    const list = parseServerReference(state.words, state.at);
    if (list && list.found.sids.length > 1) {
      state.at = list.next;
      state.add({ says: "start", who: list.found, inOrder: true });
    } else if (state.isNear("start")) {
      if (subject?.any !== undefined) state.add({ says: "count", count: subject.any });
      state.add({ says: "start", who: { sids: [], roleOrPronoun: "all" }, inOrder: true });
    }
  }
  state.hasPredicate = true;
}

/** Adds the "last" of `S3 starts last` to the start that was just recorded. */
export function markLastStart(state: ParserState, when: "first" | "later" | "last"): void {
  const last = state.facts.at(-1);
  const isAfterComma = state.words[state.at - 2]?.text === ",";
  if (last?.says === "start" && !last.inOrder && !last.when && state.hasPredicate && !isAfterComma)
    state.facts.splice(-1, 1, { ...last, when });
}
