import { clauseAround } from "./find-unparsed-words.ts";
import { isServerNameToken, parseNumberList, parseServerReference } from "./parse-server-reference.ts";
import type { ParserState } from "./parser-state.ts";
import type { Token } from "./tokenize.ts";
import { isSpecific } from "./track-sentence-subject.ts";

export function readFieldValue(state: ParserState, says: "zxid" | "epoch" | "sid"): void {
  if (says !== "sid") state.lastField = says;
  let of = state.hasPredicate ? [] : (state.subject?.sids ?? []);
  const isIts = state.subject?.roleOrPronoun === "it" && !state.hasPredicate;
  const skip = () => {
    while (
      ["is", "fill", "all", "unit"].includes(state.words[state.at]?.kind ?? "") ||
      /^[:=]$/.test(state.words[state.at]?.text ?? "")
    )
      state.at++;
  };
  skip();
  if (state.words[state.at]?.kind === "name") {
    const who = parseServerReference(state.words, state.at);
    of = who?.found.sids ?? of;
    state.at = who?.next ?? state.at;
    skip();
  }
  if (state.words[state.at]?.kind !== "number") {
    // The sentence may make a comparison instead: "S1 has the highest zxid".
    const isCompared = clauseAround(state.words, state.currentToken).some(({ kind }) => kind === "talk");
    if (says !== "sid" && isCompared && !state.isInQuestion && isSpecific(state.subject)) state.add({ says: "data" });
    return;
  }
  const { found: values, next } = parseNumberList(state.words, state.at);
  if (next === state.at) return;
  state.at = next;
  // In `S3 is the leader, and its zxid is 9`, "its" is the server named last.
  const lastNamedSid = state.words.slice(0, state.at - 1).findLast(isServerNameToken)?.value;
  if (isIts && of.length === 0 && values.length === 1) {
    if (lastNamedSid === undefined) {
      state.refuse();
      return;
    }
    of = [lastNamedSid];
  }
  // In "S3 is the leader and all zxids are 8", the subject is still S3, but the value is for every server.
  const isShared =
    state.subject?.sids.length === 1 &&
    clauseAround(state.words, state.currentToken).some(({ kind }) => kind === "all");
  const isAboutSome = isSpecific(state.subject) || state.subject?.isPartOfEnsemble;
  if (says !== "sid" && of.length === 0 && values.length === 1 && isAboutSome && !isShared) return;
  state.addPredicate(says === "sid" ? { says: "members", sids: values } : { says, of, values });
}

export function readBareNumber(state: ParserState, { value = 0 }: Token): void {
  const before = state.words.slice(0, state.at - 1).findLast(({ kind }) => kind !== "fill" && kind !== "is");
  const [sid, ...more] = state.hasPredicate ? [] : (state.subject?.sids ?? []);
  // In `Server 1 has a zxid of 100, server 2 has 90`, the 90 is a zxid too.
  if (sid !== undefined && more.length === 0 && state.lastField !== undefined && before?.value === sid)
    state.addPredicate({ says: state.lastField, of: [sid], values: [value] });
  // A number next to a word about voting is harmless, as in `3 votes`. Any other might matter.
  else if (state.words[state.at]?.kind !== "talk" && before?.kind !== "talk") state.hasUnknownNumbers = true;
  else if (!/^(?:zxid|epoch)$/.test(state.words[state.at]?.kind ?? "")) state.consume();
}
