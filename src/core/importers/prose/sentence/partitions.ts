import { dropContradictedSubject } from "./borrowed-subject.ts";
import { refersTo, type ServerReference } from "./parse-server-reference.ts";
import type { ParserState } from "./parser-state.ts";
import { means } from "./senses.ts";

/** As in `S3 is cut off from S1 and S2`. */
export function readDisconnection(state: ParserState): void {
  dropContradictedSubject(state);
  const { subject } = state;
  const isOneLink = means(state.currentWord, "reach");
  state.skipInClause(["from", "fill", "and"]);
  const from = state.takeServers();
  if (!from && state.unread[0]?.kind === "others") state.skipWord();
  const mayLackVotes = isOneLink && means(state.unread[0], "quorum");
  const split = { says: "split", ...(mayLackVotes && { mayLackVotes }) } as const;

  if (state.isNegated || !subject) state.refuse();
  else if (!from && refersTo(subject, ["it", "leader"])) state.addPredicate({ ...split, sides: [[]], who: subject });
  else if (subject.sids.length === 0 || from?.sids.length === 0) state.refuse();
  else if (!from) state.addPredicate({ ...split, sides: [subject.sids] });
  else state.addPredicate({ ...split, sides: [subject.sids, from.sids], ...(isOneLink && { isLink: true }) });
}

const maxSides = 10;

/** As in `splits into 1, 2 and 3, 4, 5`. */
export function readPartition(state: ParserState): void {
  const sides = toSides(state.takeAllLists());
  if (state.isNegated || sides.length < 2 || sides.length > maxSides) state.refuse();
  else state.addPredicate({ says: "split", sides });
}

/** Both sides may be one list, which is then divided at its "and". */
function toSides(lists: readonly ServerReference[]): (readonly number[])[] {
  const [first, second] = lists;
  if (second || first?.before === undefined) return lists.map(({ sids }) => sids);
  return [first.sids.slice(0, first.before), first.sids.slice(first.before)];
}
