import type { RemarkTopic } from "../../errors/error-codes.ts";

export interface ReportedStatus {
  readonly role?: "leader" | "participant" | "observer";
  /** Undefined if the input does not say. */
  readonly isDown?: boolean;
  readonly isLooking?: boolean;
}

/** All contain yes or no, except `type`, which contains a role name. */
export const statusColumns = ["isLeader", "isObserver", "isVoter", "isUp", "isDown", "type"] as const;
export type StatusColumn = (typeof statusColumns)[number];

const downWords = "(?:shut)?down|dead|die[sd]?|killed|crash(?:e[sd])?|fail(?:s|ed)?|faulty|stopped|offline|gone";
const chineseDownWords = "[宕当當停关關死][机機]|[挂掛][了掉]|故障|崩[溃潰]|[离離下掉][线線]|停止|失效";
const observerWords = "observ(?:er|ing|es)|观察者|觀察者";

const statusPatterns: readonly (readonly [RegExp, ReportedStatus])[] = [
  [/^(?:lead(?:er|ing|s)?|领导者|領導者|领导|主|主节点)$/, { role: "leader" }],
  [new RegExp(`^(?:${observerWords})$`), { role: "observer" }],
  [/^looking$/, { role: "participant", isLooking: true }],
  [/^(?:participant|follow(?:er|ing|s)|跟随者|追随者|跟隨者|从|从节点)$/, { role: "participant" }],
  [/^(?:up|alive|running|ok|online|healthy|正常|存活|在线|在線|运行中?|运行正常)$/, { isDown: false }],
  [new RegExp(`^(?:${downWords}|stops?|off|已?(?:${chineseDownWords})了?)$`), { isDown: true }],
];

/** These reject 1 and 0, which could be sids. */
const checkmarkPatterns = { yes: /^(?:yes|y|true|x|✓|✔|√|是)$/, no: /^(?:|no|n|false|-|✗|✘|×|否|不是)$/ };
const booleanPatterns = {
  yes: /^(?:yes|y|true|1|✓|✔|✅|√|是|有)$/,
  no: /^(?:|no|n|false|0|✗|✘|❌|×|否|无|無|没有|沒有)$/,
};
/** Under "failed", a cross could mean either. */
const failurePatterns = { yes: booleanPatterns.yes, no: /^(?:|no|n|false|0|-|否|无|無|没有|沒有)$/ };
const yesNoPatternsByColumn = {
  isLeader: checkmarkPatterns,
  isObserver: checkmarkPatterns,
  isVoter: booleanPatterns,
  isUp: booleanPatterns,
  isDown: failurePatterns,
} as const;
const statusByAnswer: Readonly<
  Record<keyof typeof yesNoPatternsByColumn, Readonly<Record<"yes" | "no", ReportedStatus>>>
> = {
  isLeader: { yes: { role: "leader" }, no: {} },
  isObserver: { yes: { role: "observer" }, no: {} },
  isVoter: { yes: {}, no: { role: "observer" } },
  isUp: { yes: { isDown: false }, no: { isDown: true } },
  isDown: { yes: { isDown: true }, no: { isDown: false } },
};

/** Suggested in an error message. */
export const statusWords = ["participant", "observer", "leader", "follower", "up", "down"] as const;

const filler = /^(?:is|are|the|and|but|now|has|have|goes|went|是|为|為|已|已经|和|的)$/;

const wasLeader = /\bwas\s+(?:the\s+)?lead|(?:原来|原本|之前|此前|曾经?)是?\s*(?:leader|领导|領導|主)/;

/** A former leader is accepted only if it is also marked as down. */
const formerPrefix = /(?:\b(?:was|old|former|previous)\s+(?:the\s+)?|\bex-|原|旧|舊|前)(?=lead|领导|領導|主)/;

const wordBoundary = /\s+|(?<=[a-z])(?=\p{Script=Han})|(?<=\p{Script=Han})(?=[a-z])/u;

/** Parses status words such as `LEADING（宕机）` or `was leader, crashed`. Returns undefined if any word is unknown. */
export function parseStatusWords(cell: string): ReportedStatus | undefined {
  const text = cell.normalize("NFKC").toLowerCase();
  const parts = text
    .replace(formerPrefix, "")
    .replace(/(?:原来|原本|之前|此前|曾经?)(?=是)/, "")
    .split(/[(),、;/]|\s+-\s+|->|→/)
    .filter((part) => part.trim() !== "");
  const found = parts.map(parseStatusPhrase);
  if (found.includes(undefined) || found.length === 0) return undefined;
  const status: ReportedStatus = Object.assign({}, ...found);
  return formerPrefix.test(text) && !status.isDown ? undefined : status;
}

const isolationWords = "unreachable|disconnected|isolated|partitioned";
const chineseIsolationWords = "失[联聯]|隔[离離]|[断斷][网網开開]";
export const mentionsIsolation = new RegExp(`${isolationWords}|${chineseIsolationWords}`, "i");

/** A server that is described so may take no part in the election, but it may still run. */
const troubleWords = [
  `${isolationWords}|failure|unavailable|unresponsive|paused|hung|frozen|terminated`,
  "not (?:running|started|up|alive|responding)|(?:powered|turned|switched) off",
  // With more words, these are usually about data: "missing two writes".
  "^(?:missing|removed|absent|broken|inactive|decommissioned)$",
].join("|");
const chineseTroubleWords = `${chineseIsolationWords}|宕|[断斷][电電]|未[启啟][动動]|不可用|[无無][响響][应應]|^(?:已?[关關][闭閉]|[异異]常|[损損][坏壞]|[死坏壞]了)$`;
const failureWord = `(?:(?<![a-z])(?:${downWords}|${troubleWords})(?![a-z])|${chineseDownWords}|${chineseTroubleWords})`;
const observerWord = `(?:${observerWords}|non-?voting)`;

const mentionsFailure = new RegExp(failureWord, "i");
const mentionsObserver = new RegExp(observerWord, "i");
const mentionsCurrentLeader = /(?:\bcurrent|[当當]前|[现現]任)\s*(?:leader|[领領][导導])/i;

/** Such a word says nothing about the server's state if it is denied, in the past, or part of another term. */
const harmlessPhrases = [
  `(?:\\b(?:not|no|never) (?:an? |been )?|未|[没沒]有?|[无無]|不是?|非)(?:${failureWord}|${observerWord})`,
  `\\bwas (?:down|offline) (?:yesterday|last (?:week|month|year))|^(?:restarted|recovered) (?:after|from) (?:an? |the )?${failureWord}`,
  `${failureWord}(?:[过過]|已[经經]?恢[复復])`,
  "\\bdown[ -]the\\b|\\bfail(?:ure)?[ -](?:domain|zone|over|safe)|故障(?:域|[转轉]移)",
].map((phrase) => new RegExp(phrase, "gi"));

/** The states that free text such as "crashed at noon" may give to a server. */
export function findMentionedStates(text: string): RemarkTopic[] {
  const words = harmlessPhrases.reduce((rest, phrase) => rest.replace(phrase, " "), text);
  const status = parseStatusWords(text);
  const states: RemarkTopic[] = [];
  if (status?.isDown || mentionsFailure.test(words)) states.push("down");
  if (mentionsObserver.test(words)) states.push("observer");
  if (status?.role === "leader" || mentionsCurrentLeader.test(words)) states.push("leader");
  return states;
}

/** "Was the leader" alone is taken to mean that the leader has crashed. */
export function markFormerLeaderDown(words: string): string {
  return wasLeader.test(words.toLowerCase()) && !parseStatusWords(words) ? `${words}, down` : words;
}

/** Returns undefined if the words are unknown or contradict each other, as in `following leader`. */
function parseStatusPhrase(part: string): ReportedStatus | undefined {
  const significant = part
    .replace(/^\s*[是为為](?=\p{Script=Han})/u, "")
    .split(wordBoundary)
    .filter((word) => word !== "" && !filler.test(word));
  const found = significant.map((word) => statusPatterns.find(([pattern]) => pattern.test(word))?.[1]);
  const roles = new Set(found.flatMap((one) => one?.role ?? []));
  const downValues = new Set(found.flatMap((one) => one?.isDown ?? []));
  const isClear = found.length > 0 && !found.includes(undefined) && roles.size < 2 && downValues.size < 2;
  return isClear ? Object.assign({}, ...found) : undefined;
}

/** An empty yes/no cell means no. Returns undefined if the value is not recognized. */
export function parseStatusCell(column: StatusColumn, cell: string): ReportedStatus | undefined {
  if (column === "type") return parseStatusWords(cell);
  const text = cell.normalize("NFKC").trim().toLowerCase();
  const { yes, no } = yesNoPatternsByColumn[column];
  if (yes.test(text)) return statusByAnswer[column].yes;
  if (no.test(text)) return statusByAnswer[column].no;
  // Such as "crashed" or "ok" under "failed".
  const status = column === "isUp" || column === "isDown" ? parseStatusWords(text) : undefined;
  return status?.isDown === undefined ? undefined : status;
}

/** Joins what two columns say. Being down, leading or observing is never undone by the ordinary case. */
export function mergeStatus(first: ReportedStatus, second: ReportedStatus): ReportedStatus {
  const keepsRole = first.role !== undefined && second.role === "participant";
  return { ...first, ...second, ...(first.isDown && { isDown: true }), ...(keepsRole && { role: first.role }) };
}
