import { sidFromName } from "../../model/server-names.ts";
import { markFormerLeaderDown, parseStatusCell, parseStatusWords, statusColumns } from "../../model/server-states.ts";
import { voteNumberPattern } from "../../parse-values/parse-vote-tuples.ts";
import { columnFields, matchColumnName } from "../../parse-values/table-column-names.ts";
import { readAsRealEvent } from "../prose/split-sentences.ts";

export interface ServerEntry {
  readonly values: ReadonlyMap<string, string>;
  /** The numbers in brackets, such as 1 and 8 in `S1 (1, 8)`. */
  readonly numbers: readonly string[];
  /** The first text that was not understood. */
  readonly unknown?: { readonly text: string; readonly at: number };
}

const value = String.raw`0x[\da-f]+|\d+(?:\s?[:-]\s?\d+)?|\(\s*\d[^()\p{L}]*\)`;
const namedNumberPattern = new RegExp(
  String.raw`([\p{L}][\p{L}\p{N}._ -]*?)\s*(?:[=:]|\bis\b|为|是)?\s*(${value})(?![\p{L}\p{N}:]|\.\S)`,
  "giu",
);
const brackets = new RegExp(
  String.raw`\(\s*(${voteNumberPattern}(?:\s*,\s*${voteNumberPattern}){1,2})\s*(?=[,;)])`,
  "iu",
);
/** Matches the zxid in `zk1: 8`, but not the port in `zk1:2181`. */
const bareZxid = new RegExp(
  String.raw`^(?:\s*(?:=|:\s|->?|→|,)?\s*(0x[\da-f]+)|\s*(?:=|:\s|->|→)\s*(${voteNumberPattern}))(?![\w:]|\.\S)`,
  "iu",
);
/** In `S1:2181`, the number is a port and not a zxid. */
const port = /^(?:[1-9]\d{3,4})$/;
const counter = /^:(\d+)(?![\w:]|\.\S)/;
const namedWordPattern = /(\p{L}+)\s*[=:]\s*(\p{L}+)/gu;
const separators = /[,;:=()、。>→]|\s-(?=\s)|(?<!\S)(?:的|and|has|had|with|its|和|以及)(?!\S)|\.(?=\s|$)|^\s*[*•-]+/giu;

/** The regular expressions would be too slow on longer input. */
const maxEntryLength = 500;

const blank = (text: string) => " ".repeat(text.length);

/** Parses `SID=1 ZXID=8 Leader`, `Server A (1, 8)` or `服务器1，zxid=8，宕机`. Returns undefined if no server is named. */
export function parseServerEntry(text: string): ServerEntry | undefined {
  if (text.length > maxEntryLength) return undefined;
  const values = new Map<string, string>();
  const [bullet = ""] = /^(?:[\s*•,-]|and\s|和|以及)*/i.exec(text) ?? [];
  const [first = ""] = /^\p{L}+\s+/u.exec(text.slice(bullet.length)) ?? [];
  // In `leader S3 (3, 8)`, the name is not the first word.
  const begin = bullet.length + (parseStatusWords(first) ? first.length : 0);
  const name = findLeadingName(text.slice(begin));
  if (name !== undefined) values.set("sid", name);
  const end = begin + (name?.length ?? 0);
  let isSidFromName = name !== undefined;
  let numbers: readonly string[] = [];
  let rest = text.slice(0, begin) + blank(name ?? "") + text.slice(end);
  rest = rest.replace(brackets, (all, found: string) => {
    numbers = found.split(/\s*,\s*/);
    return blank(all);
  });
  rest = rest.replace(namedNumberPattern, (all: string, title: string, given: string) => {
    const own = findColumnSuffix(title);
    const column = columnFields.find((field) => field === matchColumnName(own ?? "")?.column);
    // A field is taken only once, except a sid guessed from the name: `zk1 myid=3` has sid 3.
    if (own === undefined || column === undefined || (values.has(column) && !(column === "sid" && isSidFromName)))
      return all;
    if (column === "sid") isSidFromName = false;
    values.set(column, given);
    const before = title.length - own.length;
    return all.slice(0, before) + blank(all.slice(before));
  });
  const [zxid = "", hex, given] = bareZxid.exec(rest.slice(end)) ?? matchZxidAfterColon(name, rest.slice(end)) ?? [];
  // `zk1: 8` gives a zxid. The name needs a digit, because `a: 8` could come from any configuration file.
  if (zxid !== "" && /\d/.test(name ?? "") && !values.has("zxid") && numbers.length === 0) {
    values.set("zxid", hex ?? given ?? "");
    rest = rest.slice(0, end) + blank(zxid) + rest.slice(end + zxid.length);
  }
  if (!values.has("sid")) return undefined;
  const states: string[] = [];
  rest = rest.replace(namedWordPattern, (all: string, title: string, answer: string) => {
    const column = matchColumnName(title)?.column;
    if (column === "role") return blank(all.slice(0, -answer.length)) + answer;
    const statusColumn = statusColumns.find((one) => one === column);
    const status = statusColumn && parseStatusCell(statusColumn, answer);
    if (!status) return all;
    states.push(status.role ?? "", status.isDown ? "down" : "");
    return blank(all);
  });
  let unknown: ServerEntry["unknown"];
  for (const { 0: words, index } of rest.replace(separators, (sign) => "\n".repeat(sign.length)).matchAll(/[^\n]+/g)) {
    const state = words.trim();
    if (state === "") continue;
    states.push(state);
    unknown ??= parseStatusWords(state) ? undefined : { text: state, at: index + words.search(/\S/) };
  }
  const all = markFormerLeaderDown(states.filter((state) => state !== "").join(", "));
  if (all !== "") values.set("state", all);
  // A part may not parse by itself: "former leader" is accepted only together with "down".
  return { values, numbers, ...(unknown && !parseStatusWords(all) && { unknown }) };
}

/** Matches the zxid in `S1:8`, with the same groups as `bareZxid`. */
function matchZxidAfterColon(name = "", text: string): readonly (string | undefined)[] | undefined {
  const [all, digits = ""] = counter.exec(text) ?? [];
  return all !== undefined && /^s\d+$/i.test(name) && !port.test(digits) ? [all, undefined, digits] : undefined;
}

/** The longest known field name at the end: "with last zxid" gives "last zxid". */
function findColumnSuffix(title: string): string | undefined {
  const starts = [0, ...[...title.matchAll(/\s+|^的/g)].map(({ 0: spaces, index }) => index + spaces.length)];
  return starts.map((at) => title.slice(at)).find((part) => matchColumnName(part));
}

function findLeadingName(text: string): string | undefined {
  const found = [/^[^\s,;:=(的]+(?=的)/, /^[^\s,;:=(]+\s[^\s,;:=(]+/, /^[^\s,;:=(]+/].flatMap(
    (form) => form.exec(text)?.[0] ?? [],
  );
  return found.find((name) => {
    const column = matchColumnName(name.split(/\s/, 1)[0] ?? "")?.column ?? "sid";
    return column === "sid" && !/^\d+(?:\s|$)/.test(name) && sidFromName(name) !== undefined && !hasClause(name);
  });
}

/** Matches the end of a Chinese clause, but not an adverb such as 此时 ("now") or 然后 ("then"). */
const clauseEnd = /(?<![此这這当當同那然随隨最])[时時后後]|了/;

/**
 * Detects words before a server's name that say something, as in `它宕机时服务器1` or `Kill S1`. Any text that ends with a
 * number could be a host name, but reading it as one would drop those words.
 */
function hasClause(name: string): boolean {
  if (!/[\s\p{Script=Han}]/u.test(name)) return false;
  const { facts, hasUnreadEvent, isUnknownSentence } = readAsRealEvent({ text: name, at: 0 }).parsed;
  if (facts.some(({ says }) => /^(?:event|absent|split|heal|leader|observers)$/.test(says))) return true;
  return (
    clauseEnd.test(name) && (hasUnreadEvent || isUnknownSentence || facts.some(({ says }) => says === "unsupported"))
  );
}
