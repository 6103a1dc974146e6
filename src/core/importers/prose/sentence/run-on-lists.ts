/**
 * A comma joins the servers of a list, but also two clauses. So a list after its verb may run on into the next subject:
 * "kill S1, S2 restarts".
 */
import { isBoundary, isPredicate } from "./clause.ts";
import { means } from "./senses.ts";
import { hasKind, type Token } from "./tokenize.ts";

export interface Wording {
  readonly words: readonly Token[];
  readonly isUnknown: (word: Token) => boolean;
}

/** @param next the index of the first token after the list that begins at the token `from` */
export function runsOn({ words, isUnknown }: Wording, from: number, next: number): boolean {
  const commas = countCommas(words.slice(from, next));
  if (commas === 0) return false;
  // As in "kill S1, S2 processes", but not in "kill S1, S2 processes the requests".
  const hasObject = hasKind(words[next + 1], ["word", "write", "all"]) || words[next + 1]?.text === "the";
  if (means(words[next], "instances") && !hasObject) return false;
  // The list has stopped at a name that comes again: "restart S2 and S3, S1 and S2 crash".
  if (words[next]?.kind === "and" && words[next + 1]?.kind === "name") return true;

  const [verb, ...afterVerb] = listRestOfClause(words, next).filter(({ kind }) => kind !== "fill");
  // Any unknown word may be a verb if the only comma sets off the last name: `停掉5号,4号接任`.
  const isLastAlone = commas === 1 && words[next - 2]?.text === ",";
  const mayBeVerb = isLastAlone && verb !== undefined && isUnknown(verb);
  if (!mayBeVerb && !hasOwnVerb(words, next)) return false;
  // `启动1号,2号进行选举` and `停掉1号,2号是什么结果` are about the whole list.
  const isRemark = afterVerb.some((word) => hasKind(word, ["talk", "ask"]));
  return !isRemark || hasKind(verb, ["talk", "elected"]);
}

/** Counts only those before a name. */
export function countCommas(list: readonly Token[]): number {
  return list.filter(({ text }, index) => text === "," && list[index + 1]?.kind === "name").length;
}

/** Whether the servers before the token `next` have a verb of their own. */
export function hasOwnVerb(words: readonly Token[], next: number): boolean {
  const [word, following] = words.slice(next);
  // As in "start S1, S2 and S3 in epoch 1" and `停掉1号,2号后`.
  if (word?.text === "with" || means(word, "locates") || means(word, "backReferenceEnd")) return false;
  // As in "start S1, S2 and S3 that have zxid 8".
  if (word?.text === "that") return false;
  if (means(word, "beforeVerb") && following?.kind === "down")
    return listRestOfClause(words, next + 2).every((token) => hasKind(token, ["sign", "fill"]));
  // As in "S2 will win" and "S2 then takes over".
  if (hasKind(word, ["whether", "joint"]) && following?.kind === "elected") return true;

  const rest = listRestOfClause(words, next);
  const first = rest.find((token) => !hasKind(token, ["fill", "also"]));
  // An unknown word is a verb in "S2 explodes" and "S2 and S3 hold zxid 7", but not in "manually" or `zk3服务`.
  if (first?.kind === "word") return means(first, "singularVerb") || rest.some(isPredicate);
  return isPredicate(first) || first?.kind === "leader";
}

export function listRestOfClause(words: readonly Token[], next: number): readonly Token[] {
  const end = words.findIndex((word, at) => at >= next && isBoundary(word));
  return words.slice(next, end === -1 ? undefined : end);
}
