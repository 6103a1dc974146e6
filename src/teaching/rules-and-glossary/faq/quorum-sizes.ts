import { majorityOf } from "../../../core/trace/cluster/quorum.ts";
import type { QuorumCounts } from "./quorum-sizes.en.ts";

const numerals: readonly (readonly string[])[] = [
  ["one", "一"],
  ["two", "二", "两", "兩"],
  ["three", "三"],
  ["four", "四"],
  ["five", "五"],
  ["six", "六"],
  ["seven", "七"],
  ["eight", "八"],
  ["nine", "九"],
  ["ten", "十"],
  ["eleven", "十一"],
];

const measure = String.raw`\s*(?:台|臺|个|個)?(?:的)?`;
const noun = `(?:[- ]*(?:zookeeper|zk|voting|more|other|of them|of the))?[- ]*(?:servers?|nodes?|machines?|members?|instances?|hosts?|peers?|voters?|服务器|伺服器|节点|節點|机器|機器|实例|執行個體)`;
/** As in "5 servers", "5-node" or 「5 台」. */
const afterServerCount = new RegExp(
  String.raw`^(?:\s*(?:or|and|vs|和|或|还是|還是)\s*\d+)?(?:${measure}${noun}|\s*[台臺])`,
);
const outOf = String.raw`(?: (?:out )?of (?:the |my )?\d+)?`;
/**
 * A word for failure that refers to the number before it, so no other number may follow. In 「3台挂了2台」 ("2 of 3 failed"),
 * the failed servers are the 2, not the 3.
 */
const failure =
  `(?:fail|crash|die|dead|down|offline|lost|unavailable|unreachable|故障|宕|挂|掛|当机|當機|坏|壞|停|死|失联|失聯|下线|下線|不可用)` +
  String.raw`(?!(?:机|機|掉|了)*\s*(?:\d|几|幾|多少|一半))`;
/** As in "2 are down", but not "3 is down", where 3 is a server id. */
const afterFailedCount = new RegExp(
  String.raw`^${outOf}(?:(?:${measure}${noun}|\s*[台臺])\s*(?:is|are|has|have|were|go|goes|both|all|都|同时|同時|已经|已經)?\s*${failure}` +
    String.raw`|\s+(?:(?:are|have|go|both|all)\s+(?:down|failed|crashed|dead|offline|lost)|(?:fail|crash|die|failed|crashed|died|down|failures|crashes)\b|failure\b))`,
);
/** As in "tolerate 2". */
const beforeFailedCount =
  /(?:\b(?:los(?:e|es|ing|t)|loss of|tolerat(?:e|es|ing)|surviv(?:e|es|ing)|withstand|handle|kill|stop|without)(?: up to| the (?:loss|failure|crash) of| any)?|(?:容忍|容许|容許|允许|允許|承受|宕|挂|掛|坏|壞|故障|停|死|失去)(?:机|機|掉|了|其中|任意)*)\s*$/;
const isLatin = /[a-z]\s*$/;
const afterRemainingCount = new RegExp(
  String.raw`^${outOf}${measure}(?:${noun})?\s*(?:is|are|还|還)?\s*(?:still )?(?:left|alive|up\b|running|remain|online|available|healthy|存活|在线|在線|活着|正常)`,
);
const beforeRemainingCount = /(?:剩|剩下|剩余|剩餘|还有|還有)\s*$/;
/** As in "of 7" or "a cluster of 5". */
const beforeTotal =
  /(?:\b(?:of|than)(?: (?:a|the|my|our|all))?|(?:节点|節點|服务器|伺服器|机器|機器)?(?:数|數|数量|數量)[是为為]?)\s*$/;
/** As in "server 3" or "port 2181". */
const beforeNonCount =
  /(?:[\w.:=+*/-]|第|每|(?:server|node|machine|id|port|version|服务器|伺服器|节点|節點|编号|編號)\s*)$/;
/** As in "3.8" or "2n+1". */
const afterNonCount = /^(?:[a-z+*/]|[.:]\d)/;

/** These quorums cannot be computed from a server count. */
const mentionsSpecialQuorum = /observer|观察者|觀察者|weight|权重|權重|group|分组|分組|data ?cent|机房|機房/;
const asksHowMany = /how many|number of|needed|need|require|minimum|size|几|幾|多少|需要|至少/;

const maxServerCount = 1000;

/** Finds the server counts in a question such as "how many of 7 may fail" or 「3台挂了2台还能用吗」. */
export function parseQuorumQuestion(question: string): readonly QuorumCounts[] {
  const text = replaceNumberWords(question.toLowerCase());
  if (mentionsSpecialQuorum.test(text)) return [];
  const found = { all: new Set<number>(), failed: new Set<number>(), left: new Set<number>() };
  for (const { 0: digits, index } of text.matchAll(/\d+/g)) {
    const kind = kindOf(text.slice(0, index), text.slice(index + digits.length));
    if (kind && Number(digits) <= maxServerCount) found[kind].add(Number(digits));
  }
  return [...countsOf(found, asksHowMany.test(text))];
}

export function isNumeral(word: string): boolean {
  return /^\d/.test(word) || numerals.some((names) => names.includes(word.toLowerCase().replace(/[台臺个個]$/, "")));
}

function kindOf(before: string, after: string): "all" | "failed" | "left" | undefined {
  if (beforeNonCount.test(before) || afterNonCount.test(after)) return undefined;
  if (beforeFailedCount.test(before) && (isLatin.test(before) || afterServerCount.test(after))) return "failed";
  if (beforeTotal.test(before)) return "all";
  if (afterFailedCount.test(after)) return "failed";
  if (beforeRemainingCount.test(before) || afterRemainingCount.test(after)) return "left";
  return afterServerCount.test(after) ? "all" : undefined;
}

function* countsOf(
  { all, failed, left }: Readonly<Record<"all" | "failed" | "left", ReadonlySet<number>>>,
  isHowMany: boolean,
): Generator<QuorumCounts> {
  const lost = [...failed][0];
  const remainingCount = [...left][0];
  if (all.size === 0 && lost !== undefined && isHowMany && lost > 0) {
    yield { ...quorumCountsFor(2 * lost + 1), isSought: true };
  }
  for (const servers of [...all].filter((count) => count > 0)) {
    const failedCount = lost ?? (remainingCount === undefined ? undefined : servers - remainingCount);
    const hasFailedCount = all.size === 1 && failedCount !== undefined && failedCount > 0 && failedCount <= servers;
    yield { ...quorumCountsFor(servers), ...(hasFailedCount && { failed: failedCount }) };
  }
}

function quorumCountsFor(servers: number): QuorumCounts {
  const needed = majorityOf(servers);
  return { servers, needed, mayFail: servers - needed };
}

/** Chinese numerals are replaced only if they count servers. */
function replaceNumberWords(text: string): string {
  return numerals.reduceRight((all, [english = "", ...chinese], at) => {
    const digits = String(at + 1);
    const chineseNumerals = new RegExp(
      `(?<![第十一二三四五六七八九])(?:${chinese.join("|")})(?=\\s*(?:[台臺]|[个個]?(?:服|伺|节|節|机器|機器)))`,
      "g",
    );
    return all.replace(new RegExp(`\\b${english}\\b`, "g"), digits).replace(chineseNumerals, digits);
  }, text);
}
