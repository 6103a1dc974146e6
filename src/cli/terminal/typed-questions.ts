/** Sorts a typed question by its words, in any language. It reads no grammar, so the answer must say what it is about. */
import type { Description } from "../../core/scenario/model/description.ts";
import { NameResolver } from "../../core/scenario/model/given-names.ts";

/**
 * Each list has patterns between spaces, so a dot stands for a space. English patterns match whole words. Chinese has
 * no spaces, so its longer words come first.
 */
function anyOf(english: string, chinese: string, flags = "i"): RegExp {
  const toPattern = (words: string) => words.trim().split(/\s+/).join("|");
  return new RegExp(`\\b(?:${toPattern(english)})\\b|${toPattern(chinese)}`, flags);
}

const whyWord = anyOf(
  "why how.come what.(?:just.)?happened",
  "[为為](?:什[么麼]|甚[么麼]|啥|何) [凭憑]什[么麼] 怎[么麼][不没沒是会會就还還又都成变變回了] [发發]生了",
);

const questionWord = anyOf(
  "what whats who whos how when where which explain define",
  "什[么麼] 甚[么麼] 啥 怎 如何 [谁誰] 哪 [几幾] 多[少久长長] 解[释釋] [区區][别別]",
);

const yesOrNoFrame =
  /^(?:is|are|was|were|do|does|did|has|have|can|could|will|would|should)(?:n'?t)?\b|[吗嗎吧]\??$|是否|能否|(?<verb>.)[不没沒]\k<verb>/i;

export function isQuestion(line: string): boolean {
  return [whyWord, questionWord, yesOrNoFrame, /[?吗嗎呢么麼]$/].some((pattern) => pattern.test(line));
}

const contraction = "(?:is|was|are|did|does|do|has|ca|wo|could)n'?t";

/** A question with no other words can only ask who leads, or why. "Why is there a leader?" asks something else. */
const plainWords = anyOf(
  `${contraction} why how.come which.one no.one who which is was are did does do has have can will cannot not no nobody
  (?:wins?|won|loses?|lost).th(?:e|is).election (?<!why.|why.is.there.|why.*ha(?:ve|s).)a
  an the it s this that there they we our here right now currently current new still again anymore just only
  then so and but instead of rather than over to at.the.moment in.charge in be being becomes? became get gets got take
  elected chosen picked leader leads? leading led wins? won winner winning loses? lost beats?
  follower following follows? server node cluster`,
  `[为為](?:什[么麼]|甚[么麼]|啥|何)? [凭憑]什[么麼] 怎[么麼] [领領][导導]者? 跟[随隨]者? 主[节節][点點] [节節][点點] 服[务務]器 伺服器
  集群 [现現]在 目前 [当當]前 最[后後终終] 到底 哪一 [请請][问問] [赢贏]得[选選][举舉] (?<![么麼啥何])有
  [谁誰哪台臺个個号號是不没沒能会會当當选選上中成变變出来來落赢贏输輸给給胜勝过過被了的得吗嗎呢啊而却卻还還再就也都只新主这這那它]`,
  "gi",
);

const whoWord = anyOf("who which is.there we.have", "[谁誰哪] 有");

/** "Who was the leader?" and "Who lost?" have only plain words too. */
const otherThanLeaderWord = anyOf(
  "was will can cannot not no loses? lost follow(?:s|er|ing)?",
  "(?<!是)不 (?<!有)[没沒] [能会會输輸落] 跟[随隨]",
);

const lossWord = anyOf(
  `not no nobody cannot ${contraction} loses? lost follow(?:s|er|ing)?`,
  "[不没沒输輸落] 跟[随隨]",
);

const winWord = anyOf(
  "wins? won winner winning beats? leader leads? leading led elected chosen picked",
  "[赢贏胜勝选選当當主领領]",
);

const resultWord = anyOf("wins? won loses? lost leads? elected becomes? became", "[赢贏输輸胜勝选選当當]");

const runWord = anyOf(
  "now current next new old who which how.many",
  "[现現]在 目前 [当當]前 原[来來] 多少 [谁誰哪几幾新]",
);

const whatIfWord = anyOf(
  "if suppose would happens.(?:when|after)",
  "如果 假如 假[设設] 要是 [会會](?:怎|如何|[发發]生) 的[话話]",
);

/** `--why-not` says what would happen if a server that is down started, or had not failed. */
const upWord = anyOf(
  "back returns? (?:re)?start(?:s|ed)? recovers? had.?n.?t",
  "恢[复復] 重[启啟] [启啟][动動] 回[来來] [没沒]有?[挂掛宕]",
);

/** `S4`, `server 4`, `4号` and `服务器4`. */
const namedServer =
  /(?:\b(?:s|server ?|node ?|zk)|(?:服[务務]器|伺服器|[节節][点點]) ?)(\d+)(?![\d:台臺个個])|(?<![\d:])(\d+) ?[号號]/gi;

/** Not a count, as in "why 5 servers". */
const bareSid = /(?<![\d:])\d+(?![\d:]| ?(?:servers?|nodes?|[台臺个個]))/gi;

export interface Question {
  /** The servers that it names. */
  readonly sids: readonly number[];
  /** "Who leads?" and "Why not S4?", in any words that can mean nothing else. */
  readonly isAboutLeader: boolean;
  readonly asksWhy: boolean;
  /** The outcome that a "why" assumes for its first server. Without a server, "win" means that there is a leader. */
  readonly assumes: "win" | "loss" | undefined;
  /** It may want a fact of this run, which `rules` cannot know. */
  readonly mayBeAboutRun: boolean;
  readonly asksYesOrNo: boolean;
  /** It asks who won, or why a server won or lost, perhaps among other things. */
  readonly asksForResult: boolean;
  /** It is about a run that has not happened. */
  readonly asksWhatIf: boolean;
}

export function parseQuestion(line: string, names: Description["names"]): Question {
  const text = new NameResolver(names).resolve(line);
  const named = [...text.matchAll(namedServer)].map(([, prefixed, suffixed]) => prefixed ?? suffixed);
  const rest = text.replace(namedServer, " ");
  const hasOnlyPlainWords = !/[\p{L}\d]/u.test(rest.replace(bareSid, " ").replace(plainWords, " "));
  // Among other words, a number may be anything.
  if (hasOnlyPlainWords) named.push(...(rest.match(bareSid) ?? []));
  const sids = [...new Set(named.map(Number))];
  const asksWhy = whyWord.test(text);
  const isPlain = hasOnlyPlainWords && (asksWhy || whoWord.test(text) || sids.length > 0);
  // "Who did S1 pick?" is not about the leader either.
  const asksWhoElse = otherThanLeaderWord.test(text) || (sids.length > 0 && whoWord.test(text));
  const namesResult = resultWord.test(text) || (lossWord.test(text) && winWord.test(text));
  return {
    sids,
    isAboutLeader: isPlain && (asksWhy || !asksWhoElse),
    asksWhy,
    assumes: asksWhy ? findAssumption(text) : undefined,
    mayBeAboutRun: runWord.test(text),
    asksYesOrNo: yesOrNoFrame.test(text),
    asksForResult: isPlain || (asksWhy && sids.length > 0 && namesResult),
    asksWhatIf: !asksWhy && whatIfWord.test(text) && !(sids.length === 1 && upWord.test(text)),
  };
}

function findAssumption(text: string): Question["assumes"] {
  if (lossWord.test(text)) return "loss";
  return winWord.test(text) ? "win" : undefined;
}
