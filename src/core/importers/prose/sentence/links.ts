/** Reads one broken link. Both of its ends keep running, and still reach the other servers. */
import { findClause } from "./clause.ts";
import type { ServerReference } from "./parse-server-reference.ts";
import type { ParserState } from "./parser-state.ts";
import { means } from "./senses.ts";
import { hasKind, type Token, type TokenKind } from "./tokenize.ts";

function addLink(state: ParserState, ends: readonly [ServerReference, ServerReference]): void {
  state.addPredicate({ says: "split", sides: [], link: ends });
}

const roleKinds: readonly TokenKind[] = ["leader", "follower", "others", "all"];
const nonVerbKinds: readonly TokenKind[] = [...roleKinds, "kind", "name", "number", "sign", "word"];

/** Refuses "from S3 and the leader": only S3 has been read, so the leader would still reach both ends. */
export function readLinkTo(state: ParserState, subject: ServerReference, otherEnd: ServerReference): void {
  const conjunctionIndex = state.unread[0]?.text === "," ? state.at + 1 : state.at;
  const following = findClause(state.words, conjunctionIndex + 1).words.filter(({ kind }) => kind !== "fill");
  const namesRole = state.words[conjunctionIndex]?.text === "and" && hasKind(following[0], roleKinds);
  // In "…and the others vote", a new clause begins.
  if (namesRole && following.every((word) => hasKind(word, nonVerbKinds))) state.refuse();
  else addLink(state, [subject, otherEnd]);
}

/** In "the link between S1 and S3 fails" and "the link to the leader fails", no server fails. */
export function isAboutLink(state: ParserState): boolean {
  const [beforeLast, last] = listLastWordsBeforeSubject(state);
  const isNetwork = beforeLast?.kind === "network" && !means(beforeLast, "place");
  return means(last, "link") || (isNetwork && (last?.kind === "from" || means(last, "attaches")));
}

/** Refuses a link that does not have two named ends. */
export function readLinkBetween(state: ParserState): void {
  const [noun, preposition] = listLastWordsBeforeSubject(state);
  const ends =
    (means(noun, "link") || noun?.text === "network") && preposition?.text === "between"
      ? toEnds(state.subject)
      : undefined;
  if (ends && !state.isNegated) addLink(state, ends);
  else state.refuse();
}

/** The last two, without "the". */
function listLastWordsBeforeSubject({ words, subject, subjectOffset }: ParserState): readonly (Token | undefined)[] {
  const before = subject ? words.filter(({ at, text }) => at < subjectOffset && text !== "the") : [];
  return [before.at(-2), before.at(-1)];
}

/**
 * Chinese names both ends before the verb: `1号与3号无法通信`. But `1号和2号失联` cuts off two servers. Returns false
 * if the clause is not about a link.
 */
export function readLinkOfPair(state: ParserState): boolean {
  const { clause, currentWord: verb, previousWord } = state;
  const ends = toEnds(state.subject);
  // In `1号和2号与其他服务器断开`, both are on one side.
  const conjunctionIndex = clause.beforeVerb.findLastIndex((word) => means(word, "pairs"));
  const [conjunction, secondEnd] = conjunctionIndex === -1 ? [] : clause.beforeVerb.slice(conjunctionIndex);
  const isPair = hasKind(secondEnd, ["name", "number", "letter", "leader"]);
  const isAboutEach = clause.beforeVerb.some((word) => hasKind(word, ["all", "together"]));
  if (!isPair || means(verb, "oneSided")) return false;
  if (!ends) {
    // In `leader与1号、2号失联`, the subject holds both sides. But `1号、2号与3号都失联` cuts off all three.
    const isOneList = isAboutEach && !clause.beforeVerb.slice(conjunctionIndex).some(({ text }) => text === "、");
    const mayDivide = means(conjunction, "with") || means(verb, "reach") || state.subject?.roleOrPronoun === "leader";
    const hasTwoSides = mayDivide && !isOneList;
    if (hasTwoSides) state.refuse();
    return hasTwoSides;
  }
  if (isAboutEach) return false;

  // In `1号与3号及其他节点断开`, more than one link breaks.
  if (clause.beforeVerb.some(({ kind }) => kind === "others")) state.refuse();
  else if (means(conjunction, "with") || means(verb, "reach") || means(previousWord, "link")) addLink(state, ends);
  else if (means(verb, "mutual") || state.subject?.roleOrPronoun === "leader") state.refuse();
  else return false;
  return true;
}

/** Returns undefined unless the reference is to exactly two servers. */
function toEnds(reference: ServerReference | undefined): [ServerReference, ServerReference] | undefined {
  const { sids = [], roleOrPronoun } = reference ?? {};
  const ends: ServerReference[] = sids.map((sid) => ({ sids: [sid] }));
  if (roleOrPronoun === "leader" || roleOrPronoun === "it") ends.push({ sids: [], roleOrPronoun });
  else if (roleOrPronoun) return undefined;
  const [first, second, third] = ends;
  return first && second && !third ? [first, second] : undefined;
}
