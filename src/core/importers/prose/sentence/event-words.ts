/** Finds the words that mention an event, so that a note can name the sentence if it adds no step. */
import type { StepFlag } from "../../../scenario/flags/parse-flags.ts";
import { findClause } from "./clause.ts";
import type { ParserState } from "./parser-state.ts";
import { means } from "./senses.ts";
import { hasKind, type Token, type TokenKind } from "./tokenize.ts";

export interface EventWord {
  /** The flag for such an event. */
  readonly flag: StepFlag["flag"];
  readonly at: number;
  /** As in "after the crash", which may refer to an event in another sentence. */
  readonly isNoun?: boolean;
  /** As in "start all servers", which needs no step unless the text starts only some. */
  readonly isAboutAll?: boolean;
  /** A word such as "start" whose clause gave no fact. */
  readonly isBare?: boolean;
  /** A bare start that picks no servers, as in "five servers start" and "start the cluster". */
  readonly isDefault?: boolean;
}

const flagsByKind: { readonly [kind in TokenKind]?: StepFlag["flag"] } = {
  down: "fail",
  lose: "fail",
  failure: "fail",
  start: "start",
  back: "restart",
  pause: "pause",
  resume: "resume",
  wipe: "wipe",
  cut: "partition",
  split: "partition",
  heal: "heal",
};

/** The parser reads no writes and no added servers. These words only choose the flag that the note names. */
const unreadEvents = [
  {
    flag: "write",
    pattern:
      /\b(?:writ(?:es?|ten|ing)\b(?! (?:your|out)\b)|wrote|commit(?:s|ted)?\b(?<!last committed)|clients? [a-z]|znodes?|setdata|(?:creat|delet)e[sd]?\b|(?:stor|sav)es?\b|(?:an?|new|more) transactions?)|(?<!已)提交|写(?![出下明在]|一下)|客户端(?!请求|的|提供)\p{L}|创建(?!.*集群)|(?:[个条笔]|新的?)事务(?! ?id)/u,
  },
  {
    flag: "members",
    pattern:
      /\b(?:add(?:s|ed|ing)?|grows?|expand(?:s|ed)?|scale[sd]?|reconfig)\b|新增|增加(?=.{0,8}(?:服务器|节点|机器|[台个]))|添加|加了|扩容|扩展/,
  },
] as const;

export function findEventWords(text: string, state: ParserState): EventWord[] {
  const known = state.words.flatMap(({ kind, text: word, at }, index): EventWord[] => {
    const flag = flagsByKind[kind];
    if (!flag || word === "without" || isNegated(state.words, index)) return [];
    return flag === "start" ? describeStart(state, index, at) : [{ flag, at, isNoun: kind === "failure" }];
  });
  return [...known, ...findUnreadEvents(text)].sort((a, b) => a.at - b.at);
}

export function findUnreadEvents(text: string): EventWord[] {
  const lower = blankOutDenials(text).toLowerCase();
  return unreadEvents.map(({ flag, pattern }) => ({ flag, at: lower.search(pattern) })).filter(({ at }) => at !== -1);
}

const clausePattern = /(?:(?!\b(?:and|but|then|until|before|after)\b|但|然后|[之以]?后)[^,;:])+/gi;
/** Ends the words before an event that does not happen: "there are no new", `没有任何`. */
const denialBefore =
  /(?:\b(?:no|nobody|nothing|never|not)|n't)(?: (?:new|more|further|other|any|data|is|are|was|were))* $|(?:没有?|无|不再?)(?:任何|新的?|数据|发生|进行)*$/;
const idleClients = /^(?:clients? (?:do(?:es)?(?: not|n't)|never) |客户端(?:没有?|不再?))(?:writ|写)/;

/** Replaces a clause such as "there are no writes" with spaces, so the other words keep their offsets. */
export function blankOutDenials(text: string): string {
  return text.replace(clausePattern, (clause) => {
    const lower = clause.toLowerCase();
    const isDenied = unreadEvents.some(({ pattern }) => {
      const at = lower.search(pattern);
      return at !== -1 && (denialBefore.test(lower.slice(0, at)) || idleClients.test(lower.slice(at)));
    });
    return isDenied ? " ".repeat(clause.length) : clause;
  });
}

/** As in "no server crashes". */
function isNegated(words: readonly Token[], index: number): boolean {
  return words.slice(0, index).findLast((word) => !hasKind(word, ["fill", "kind", "is"]))?.kind === "not";
}

function describeStart({ words, consumed, actions }: ParserState, index: number, at: number): EventWord[] {
  const clause = findClause(words, index);
  const object = clause.afterVerb.find(({ kind }) => kind !== "fill");
  const isBare = !clause.words.some((word) => actions.includes(words.indexOf(word)));
  const picksServers = hasKind(object, ["it", "leader", "follower", "others", "all"]) || means(words[index], "join");
  const isDefault = isBare && consumed.has(index) && !picksServers;
  // "At startup" and "they start an election" bring no crashed server back.
  const isAboutElection =
    words[index]?.text === "startup" || clause.words.some((word) => hasKind(word, ["talk", "elected"]));
  if (isDefault && isAboutElection) return [];
  return [{ flag: "start", at, isAboutAll: object?.kind === "all", isBare, isDefault }];
}
