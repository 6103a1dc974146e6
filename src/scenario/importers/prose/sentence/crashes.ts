import { clauseAround } from "./find-unparsed-words.ts";
import { parseServerReference, type ServerReference } from "./parse-server-reference.ts";
import type { ParserState } from "./parser-state.ts";
import type { Fact, ServerEventKind } from "./statement-types.ts";
import type { Token } from "./tokenize.ts";
import { finishSubject, hasUnparsedSubject, isNamed } from "./track-sentence-subject.ts";

/** The servers may be named before the word (`S3 crashes`) or after it (`the loss of S3`, `挂了2台`). */
export function readEvent(state: ParserState, event: ServerEventKind): void {
  const order = orderOfEvent(state);
  state.isAfterThen = false;
  const isTogether = state.isNear("together");
  const { subject } = state;
  if (subject?.roleOrPronoun === "network") {
    state.refuse();
    return;
  }
  if (state.isNegated) {
    if (isNamed(subject)) state.refuse();
    // "S3 crashes and the others do not fail" is understood, but adds no event.
    else if (subject?.any === undefined && subject?.roleOrPronoun !== "it") state.consume();
    state.consumeNegation();
    return;
  }
  let who = subject;
  const isCountNext = parseServerReference(state.words, state.at)?.found.any !== undefined;
  if (isCountNext) finishSubject(state);
  if (!who || isCountNext) {
    while (["fill", "sign"].includes(state.words[state.at]?.kind ?? "") && state.words[state.at]?.text !== ",")
      state.at++;
    const following = parseServerReference(state.words, state.at);
    const { kind } = state.words[state.at] ?? {};
    const roleOrPronoun = kind === "leader" || kind === "it" ? kind : undefined;
    if (following || roleOrPronoun) {
      state.at = following?.next ?? state.at + 1;
      who = following?.found ?? { sids: [], ...(roleOrPronoun && { roleOrPronoun }) };
      // In `loses 2`, the bare number is a count of servers, not a sid.
      if (following && state.words[following.next - 1]?.kind === "number" && who.sids.length === 1)
        who = { sids: [], any: who.sids[0] ?? 0 };
    }
  }
  if ((!who && state.isInQuestion) || (who === subject && hasUnparsedSubject(state))) state.refuse();
  // Skip a sentence of a single word, such as "down".
  else if (who || state.words.length > 1) {
    const inTurn = state.isNear("inTurn") ? (who?.sids ?? []) : [];
    const each: readonly ServerReference[] =
      inTurn.length > 1 ? inTurn.map((sid) => ({ sids: [sid] })) : [who ?? { sids: [], roleOrPronoun: "it" }];
    for (const one of each) state.add({ says: "event", event, who: one, ...order, ...(isTogether && { isTogether }) });
    state.subject = who;
  }
  state.hasPredicate = true;
}

function orderOfEvent(
  state: ParserState,
): Pick<Extract<Fact, { says: "event" }>, "isFurther" | "isBackReference" | "when"> {
  const clause = clauseAround(state.words, state.currentToken);
  const from = state.words.indexOf(clause[0] as Token);
  const [opener = "", closer = ""] = [state.words[from - 1]?.text, state.words[from + clause.length]?.text];
  const has = (pattern: RegExp) => clause.some(({ text }) => pattern.test(text));
  const when = has(/^(?:first|最先|首先|最早|先)$/) ? "first" : has(/^(?:last|最晚)$/) ? "last" : undefined;
  return {
    isFurther: state.isAfterThen || /^[又再]$/.test(opener) || has(/^(?:again|too|also|as well|也)$/),
    isBackReference: /^(?:after|once|when|since|because|if)$/.test(opener) || /^(?:[之以]?后|时)$/.test(closer),
    ...(when && { when }),
  };
}

/** `The cluster loses S3` counts as a crash of S3. */
export function readLoss(state: ParserState): void {
  // Skip the pronoun in `The cluster loses its leader`.
  while (state.words[state.at]?.kind === "it") state.at++;
  const isLeader = state.words.slice(state.at, state.at + 3).some(({ kind }) => kind === "leader");
  if (!parseServerReference(state.words, state.at) && !isLeader) {
    // It is unclear what "S3 loses its rack" does to S3.
    if (isNamed(state.subject)) state.refuse();
    return;
  }
  finishSubject(state);
  readEvent(state, "fail");
}

/** "S3 is running" records that S3 is up, and "S3 is not running" records a crash. */
export function readStillUp(state: ParserState): void {
  const { subject } = state;
  const following = subject ? undefined : parseServerReference(state.words, state.at);
  const who = subject ?? following?.found;
  state.at = following?.next ?? state.at;
  if (state.isInQuestion || !who) return;
  if (state.isNegated && who.roleOrPronoun === "all") return;
  if (state.isNegated) state.add({ says: "event", event: "fail", who });
  else if (who.roleOrPronoun !== "others" && who.roleOrPronoun !== "all") state.add({ says: "up", who });
  state.consumeNegation();
  state.subject = who;
  state.hasPredicate = true;
}
