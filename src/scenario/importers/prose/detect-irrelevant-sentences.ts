import { isServerNameToken } from "./sentence/parse-server-reference.ts";
import type { Token, TokenKind } from "./sentence/tokenize.ts";

/** The kinds of word that can affect the simulation. */
const eventKinds: ReadonlySet<TokenKind> = new Set<TokenKind>([
  ...(["down", "lose", "failure", "back", "pause", "resume", "wipe", "observer", "cut", "split", "heal"] as const),
  ...(["network", "weight", "start", "inTurn", "last"] as const),
]);

/** Words that introduce a hypothetical event, such as the 当 in `当 Leader 宕机后`. */
const condition =
  /\b(?:if|when(?:ever)?|once|unless|until|while|in case|as soon as|(?:every|each) time|after|before)\b|如果|假如|要是|若|一旦|每当|当(?![前选])|只要|只有/;
const sequencePhrase = /\b(?:after|before) (?:a while|some time|this|that|the election)\b/g;
const chineseTimeClause = /时|[之以]?[后後]|期间|的话|前/;

/** Words that indicate a general rule rather than an event. */
const rule =
  /\b(?:can|could|may|might|must|should|would|always|usually|normally|typically|often|needs?|needed|requires?|required|enough|allows?|allowed|tolerates?|tolerated|survives?|withstands?|prevents?|avoids?|at most|odd number|recommended)\b|可以|可能|必须|只能|只会|就会|将会|最多|需要|需|允许|容忍|能够|不能|通常|一般|总是|避免|防止|适合|才能|建议|最好|推荐|奇数/;

/** As in `A server that restarts`. */
const relativeClause =
  /^\s*(?:an?|any|every|each|servers|nodes|followers|observers|leaders)\b.*\b(?:that|which|who|with)\b/;
/** As in `It will rejoin when it comes back`. */
const prediction = /\b(?:will|would|can)\b.*\b(?:if|when|once|after)\b/;
const chineseAttributive = /^(?:的|后的|的时候)/;

const explanationWords =
  /\b(?:modes|protocols?|mechanisms?|phases?|algorithms?|(?:two|three|four|following) (?:cases|situations|states)|roles?|types|called|means?|refers?|concepts?)\b|模式|协议|機制|机制|阶段|算法|[种類类]情况|角色|状态有|类型|[两三四二]种|称为|叫做|[指是]指|概念|原理/;

/** As in `OBSERVING: the state of an observer`. */
const observerGlossaryEntry = /^[\s*-]*(?:observing|observers?|观察者)\s*[:(](?=\s*\S)/;

interface Clause {
  readonly words: readonly Token[];
  readonly text: string;
  readonly at: number;
}

function clausesOf(text: string, words: readonly Token[]): readonly Clause[] {
  const ends = words.flatMap(({ kind, text: sign, at }) => (kind === "sign" && /[,:;]/.test(sign) ? [at] : []));
  return [...ends, text.length].map((end, index, all) => {
    const at = index === 0 ? 0 : (all[index - 1] ?? 0) + 1;
    return { words: words.filter((word) => word.at >= at && word.at < end), text: text.slice(at, end), at };
  });
}

const isCount = (words: readonly Token[], at: number) =>
  words[at]?.kind === "number" && /^(?:kind|unit|follower|observer)$/.test(words[at + 1]?.kind ?? "");

/**
 * Whether a sentence is about elections in general, as in "If the leader fails, the others vote". A sentence that names
 * a server or reports a real event is not general.
 */
export function isGeneralStatement(text: string, words: readonly Token[]): boolean {
  const lower = text.toLowerCase();
  if (words.some(isServerNameToken)) return false;
  let isHypothetical = false;
  let hasEvent = false;
  let isAboutObservers = false;
  let hasRuleWord = false;
  if (observerGlossaryEntry.test(lower) && !words.some(({ kind }) => kind === "number")) return true;
  const isExplained = explanationWords.test(lower);
  const areAllGeneral = clausesOf(lower, words).every((clause) => {
    const events = clause.words.filter(({ kind }, at) => eventKinds.has(kind) || isCount(clause.words, at));
    const [first] = events;
    const followsRule = hasRuleWord;
    hasRuleWord ||= rule.test(clause.text);
    const last = events.at(-1);
    if (!first || !last) return true;
    hasEvent = true;
    const before = clause.text.slice(0, first.at - clause.at).replace(sequencePhrase, "");
    const after = clause.text.slice(last.at + last.text.length - clause.at);
    // The "can" of an event such as "can no longer reach" must not count as the mark of a rule.
    const others = events.reduce((rest, { text: event }) => rest.replace(event, " "), clause.text);
    const isCondition = condition.test(before) || (chineseTimeClause.test(after) && /\p{Script=Han}/u.test(after));
    // In "use an odd number, for example 3 servers", the 3 is not the size of the user's ensemble.
    const isExample = followsRule && events.every(({ kind }) => kind === "number");
    const hasGeneralWording =
      isCondition ||
      isExample ||
      rule.test(others) ||
      relativeClause.test(before) ||
      prediction.test(clause.text) ||
      chineseAttributive.test(after);
    const isRule =
      hasGeneralWording || isHypothetical || (isExplained && !clause.words.some(({ kind }) => kind === "down"));
    isHypothetical ||= isCondition && events.some(({ kind }) => kind !== "start");
    isAboutObservers ||= describesObservers(clause);
    return isRule || listsAllRoles(clause) || isAboutObservers;
  });
  return hasEvent && areAllGeneral;
}

function listsAllRoles({ words }: Clause): boolean {
  return ["leader", "follower", "observer"].every((role) => words.some(({ kind }) => kind === role));
}

/** As in `Observers do not vote`. */
function describesObservers({ words }: Clause): boolean {
  const [first, next] = words.filter(({ kind }) => kind !== "fill");
  return first?.kind === "observer" && next !== undefined && !/^(?:is|sign|number|and)$/.test(next.kind);
}
