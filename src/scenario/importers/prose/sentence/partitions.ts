import { parseServerReference, type ServerReference } from "./parse-server-reference.ts";
import type { ParserState } from "./parser-state.ts";

/** As in `S3 is cut off from S1 and S2`. */
export function readDisconnection(state: ParserState): void {
  const { subject } = state;
  const isOneLink = /reach|see|hear|talk|communicate|通信/.test(state.words[state.at - 1]?.text ?? "");
  while (["from", "fill", "and"].includes(state.words[state.at]?.kind ?? "")) state.at++;
  const from = parseServerReference(state.words, state.at);
  if (from) state.at = from.next;
  else if (state.words[state.at]?.kind === "others") state.at++;
  const sides = [subject?.sids ?? [], ...(from ? [from.found.sids] : [])];
  if (!state.isNegated && !from && (subject?.roleOrPronoun === "it" || subject?.roleOrPronoun === "leader"))
    state.addPredicate({ says: "split", sides: [[]], who: subject });
  else if (state.isNegated || sides.some(({ length }) => length === 0)) state.refuse();
  else state.addPredicate({ says: "split", sides, ...(isOneLink && from && { isLink: true }) });
}

/** As in `splits into 1, 2 and 3, 4, 5`. */
export function readPartition(state: ParserState): void {
  const groups: ServerReference[] = [];
  for (let at = state.at; at < state.words.length; at++) {
    const who = parseServerReference(state.words, at);
    if (who && who.found.any === undefined) {
      groups.push(who.found);
      at = who.next - 1;
      state.at = who.next;
    }
  }
  const [first, second, ...more] = groups;
  // Both sides may be one list, which is then divided at its "and".
  const { sids = [], before } = first ?? {};
  const sides = second ? groups.map((group) => group.sids) : [sids.slice(0, before), sids.slice(before)];
  if (state.isNegated || !first || more.length > 8 || (!second && before === undefined)) state.refuse();
  else state.addPredicate({ says: "split", sides });
}
