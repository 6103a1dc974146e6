/** An event that names no server is about the one that was named last. Other words may say more, or contradict that. */
import { isNewLeaderNoun, type ServerReference } from "./parse-server-reference.ts";
import type { ParserState, ServerEventKind } from "./parser-state.ts";
import { means } from "./senses.ts";
import { hasKind, hasText, type Token, type TokenKind } from "./tokenize.ts";

const nounKinds: readonly TokenKind[] = ["kind", "follower", "others", "all"];

/** Adds to `who` what words such as "they" or "a follower" say. */
export function describeUnnamedServers(
  state: ParserState,
  event: ServerEventKind,
  who: ServerReference,
): ServerReference {
  if (who.roleOrPronoun !== "it" && who !== state.subject) return who;
  const { words, currentToken } = state;
  const before = words.slice(0, currentToken).findLast(({ kind }) => kind !== "fill");
  const object = words.slice(currentToken + 1).find(({ kind }) => kind !== "fill");
  const lacksSubject = before === undefined || hasKind(before, ["joint", "and", "sign", "word"]);
  const hasUnreadObject =
    lacksSubject && (isJoinedNumbers(object) || means(object, "share") || isNewLeaderNoun(object));
  if (isJoinedNumbers(before) || hasUnreadObject) return { ...who, describedAs: "unknown" };
  // "Restart the servers" does mean those that have just crashed.
  const mayMeanOthers = event !== "restart" || hasText(words[currentToken + 1], /^an?$/);
  if (lacksSubject && mayMeanOthers && hasKind(object, nounKinds)) return describeObject(state, who);

  const pronoun = state.clause.beforeVerb.findLast((word) => word.kind === "it" || word.text === "both");
  const isPlural = who.roleOrPronoun === "it" && hasText(pronoun, /^(?:they|both|它们|两者)$/);
  return isPlural ? { ...who, isPlural } : who;
}

/** `1/2`, `1-2` or `1+2`. The parser skips these as arithmetic, but they may name servers. */
function isJoinedNumbers(word: Token | undefined): boolean {
  return word?.kind === "label" && /^\d+ ?[/+-] ?\d+$/.test(word.text);
}

function describeObject({ clause, subject }: ParserState, who: ServerReference): ServerReference {
  const nouns = clause.words.filter(
    (word) => hasKind(word, nounKinds) && !/^(?:cluster|ensemble|集群)$/.test(word.text),
  );
  const group = findGroup(nouns);
  // "S3 crashes and stops the cluster" tells only one crash.
  if (group) return subject ? { ...who, describedAs: "unknown" } : { sids: [], roleOrPronoun: group };
  const noun = nouns.at(-1);
  if (noun?.kind === "follower") return { ...who, describedAs: "follower" };
  if (noun?.kind === "others") return { ...who, describedAs: "unknown" };
  return noun?.text.endsWith("s") ? { ...who, isPlural: true } : { ...who, describedAs: "server" };
}

/** There are no `nouns` in "stop the cluster". */
function findGroup(nouns: readonly Token[]): "followers" | "others" | "all" | undefined {
  const [first] = nouns;
  const follower = nouns.find(({ kind }) => kind === "follower");
  if (follower) return first?.kind === "all" || follower.text === "followers" ? "followers" : undefined;
  if (first?.kind === "others") return /(?:server|node|machine|other)$/.test(first.text) ? undefined : "others";
  return !first || first.kind === "all" ? "all" : undefined;
}
