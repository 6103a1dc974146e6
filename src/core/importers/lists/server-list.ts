import type { ErrorCode } from "../../errors/error-codes.ts";
import { InputError } from "../../errors/input-error.ts";
import { quote } from "../../errors/quote-value.ts";
import { rowFromCells } from "../../formats/tables.ts";
import type { Description } from "../../scenario/model/description.ts";
import { sidFromName } from "../../scenario/model/server-names.ts";
import {
  markFormerLeaderDown,
  parseStatusCell,
  parseStatusWords,
  statusColumns,
  statusWords,
} from "../../scenario/model/server-states.ts";
import { columnFields, matchColumnName } from "../../scenario/parse-values/table-column-names.ts";
import {
  detectTupleOrder,
  recordAssumedOrder,
  tupleOrderErrorCode,
  voteNumberPattern,
} from "../../scenario/parse-values/vote-tuples.ts";
import { positionAt } from "../../text/line-and-column.ts";
import { readAsRealEvent } from "../prose/sentences.ts";
import { tableToDescription } from "./rows-to-servers.ts";

const scenarioSyntax = /[{}[\]]|^[^\S\n]*servers["']?\s*[:=]/m;
export const maxServerListLength = 100_000;

/** Most reliable first. */
const separators = [/\n/, /[\n;]/, /[\n;。]|\.(?=\s|$)/, /[\n;,、]|\s(?:and|和|以及)\s/] as const;

interface ListFragment {
  readonly text: string;
  readonly at: number;
}

interface ParsedFragment extends ListFragment {
  readonly phrase: ServerEntry;
}

/**
 * Reads `S1 (1, 8), S2 (2, 8) leader` or `myid=1 zxid=8; myid=2 zxid=8 down`, with an optional title. Returns undefined
 * for other input, and throws an InputError if a part of such a list cannot be parsed.
 */
export function readServerList(text: string, file: string): Description | undefined {
  if (text.length > maxServerListLength) return undefined;
  const plain = text.normalize("NFKC");
  if (scenarioSyntax.test(plain)) return undefined;
  const candidateSplits = [
    ...separators.map((separator) => splitAtSeparator(plain, separator)),
    splitBeforeNames(plain),
  ]
    .map(parseFragments)
    .filter((reading) => reading !== undefined);
  const entries =
    candidateSplits.find((reading) => reading.every(({ phrase }) => !phrase.unknown)) ?? candidateSplits[0];
  const [first] = entries ?? [];
  if (!entries || !first) return undefined;
  const refusal = (at: number, fault: ErrorCode) => new InputError([{ file, ...positionAt(plain, at), fault }]);
  const unclearEntry = entries.find(({ phrase }) => phrase.unknown);
  if (unclearEntry?.phrase.unknown) {
    const { at, fault } = unclearEntry.phrase.unknown;
    throw refusal(unclearEntry.at + at, fault);
  }
  const entriesWithVotes = entries.map(({ phrase }) => phrase).filter(({ numbers }) => numbers.length > 0);
  const sids = entriesWithVotes.map(({ values }) => sidFromName(values.get("sid") ?? ""));
  const order = detectTupleOrder(
    entriesWithVotes.map(({ numbers }) => numbers),
    sids,
  );
  if (!order) throw refusal(first.at, tupleOrderErrorCode(first.text));
  const lines = entries.map(({ phrase: { values, numbers } }) => {
    const voted = numbers.flatMap((one, at) => (order[at] && order[at] !== "sid" ? [[order[at], one] as const] : []));
    return new Map<string, string>([...values, ...voted]);
  });
  const names = [...new Set(lines.flatMap((line) => [...line.keys()]))];
  const rows = lines.map((line, index) => {
    const cells = names.map((name) => line.get(name) ?? "");
    return rowFromCells(plain, entries[index]?.at ?? first.at, cells);
  });
  const description = tableToDescription({ header: rowFromCells(plain, first.at, names), rows }, file);
  return recordAssumedOrder(description, entriesWithVotes[0]?.numbers ?? [], order);
}

function splitAtSeparator(text: string, separator: RegExp): readonly ListFragment[] {
  const parts: ListFragment[] = [];
  let begin = 0;
  for (const { 0: found, index } of text.matchAll(new RegExp(String.raw`\([^()\n]*\)|${separator.source}`, "giu"))) {
    if (found.startsWith("(")) continue;
    parts.push({ text: text.slice(begin, index), at: begin });
    begin = index + found.length;
  }
  return [...parts, { text: text.slice(begin), at: begin }];
}

/** Matches the first server name in a list, such as `sid=1`, and captures its prefix (`sid`). */
const firstName = /^(?:[^\n\d:]*[:\n])?\W*?(?:(\p{L}{1,20})[\s_=:#-]*\d|[a-j](?=\s*[(:=]))/iu;

/** For input such as `sid=1, zxid=8, sid=2, zxid=8`. */
function splitBeforeNames(text: string): readonly ListFragment[] {
  const [first, word] = firstName.exec(text) ?? [];
  if (first === undefined) return [];
  const name = word === undefined ? String.raw`[a-j]\s*[(:=]` : String.raw`${word}[\s_=:#-]*\d`;
  // With separators, an item may have a word before the name: `S1 (1, 8), leader S2 (2, 8)`.
  const hasSeparators = /[,;、]/.test(text.replace(/\([^()]*\)/g, ""));
  const before = hasSeparators ? String.raw`(?<=^|[,;、:)\n]\s*|\d\s+|\sand\s+)` : String.raw`(?<![\p{L}\d])`;
  // The lookahead is only for speed.
  const begins = [...text.matchAll(new RegExp(`(?=${name})${before}${name}`, "giu"))].map(({ index }) => index);
  const ends = [0, ...begins.slice(1), text.length];
  return begins.map((_, index) => ({ text: text.slice(ends[index], ends[index + 1]), at: ends[index] ?? 0 }));
}

/** Returns undefined if too few items look like servers. */
function parseFragments(parts: readonly ListFragment[]): readonly ParsedFragment[] | undefined {
  const all = parts.flatMap(({ text, at }): readonly ListFragment[] => {
    const indent = text.length - text.trimStart().length;
    return text.trim() === "" ? [] : [{ text: text.trim(), at: at + indent }];
  });
  const [first] = all;
  const entries: (ListFragment & { readonly phrase: ServerEntry | undefined })[] = [];
  for (const part of all) {
    const phrase = parseServerEntry(part.text);
    // Only the first item may be a title such as `Servers:`.
    if (!phrase && entries.length > 0) return undefined;
    entries.push({ ...part, phrase });
  }
  if (first && (!entries[0]?.phrase || entries[0].phrase.unknown)) entries.splice(0, 1, ...withoutTitle(first));
  const servers = entries.flatMap(({ phrase, ...part }) => (phrase ? [{ ...part, phrase }] : []));
  const clear = servers.filter(
    ({ phrase }) => !phrase.unknown && (phrase.values.has("zxid") || phrase.numbers.length > 0),
  );
  const isList = servers.length > 1 && servers.length === entries.length && clear.length * 2 >= servers.length;
  return isList ? servers : undefined;
}

/** `Servers: S1 (1, 8)` is parsed as `S1 (1, 8)`. An item without digits is only a title. */
function withoutTitle(part: ListFragment): readonly (ListFragment & { readonly phrase: ServerEntry | undefined })[] {
  if (!/\d/.test(part.text)) return [];
  const [title = ""] = /^[^\d:]*:\s*/.exec(part.text) ?? [];
  const text = part.text.slice(title.length);
  return [{ text, at: part.at + title.length, phrase: parseServerEntry(text) }];
}

interface ServerEntry {
  readonly values: ReadonlyMap<string, string>;
  /** The numbers in brackets, such as 1 and 8 in `S1 (1, 8)`. */
  readonly numbers: readonly string[];
  /** The first text that was not understood. */
  readonly unknown?: { readonly at: number; readonly fault: ErrorCode };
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
const valueSeparators =
  /[,;:=()、。>→]|\s-(?=\s)|(?<!\S)(?:的|and|has|had|with|its|和|以及)(?!\S)|\.(?=\s|$)|^\s*[*•-]+/giu;

/** The regular expressions would be too slow on longer input. */
const maxEntryLength = 500;

const blank = (text: string) => " ".repeat(text.length);

/** Parses `SID=1 ZXID=8 Leader`, `Server A (1, 8)` or `服务器1，zxid=8，宕机`. Returns undefined if no server is named. */
function parseServerEntry(text: string): ServerEntry | undefined {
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
    if (own === undefined) return all;
    const column = columnFields.find((field) => field === matchColumnName(own)?.column);
    // A field is taken only once, except a sid guessed from the name: `zk1 myid=3` has sid 3.
    if (column === undefined || (values.has(column) && !(column === "sid" && isSidFromName))) return all;
    if (column === "sid" && name !== undefined) values.set("server", name);
    if (column === "sid") isSidFromName = false;
    values.set(column, given);
    const before = title.length - own.length;
    return all.slice(0, before) + blank(all.slice(before));
  });
  const [zxid, hex, given] = bareZxid.exec(rest.slice(end)) ?? matchZxidAfterColon(name, rest.slice(end)) ?? [];
  // `zk1: 8` gives a zxid. The name needs a digit, because `a: 8` could come from any configuration file.
  if (zxid && name && /\d/.test(name) && !values.has("zxid") && numbers.length === 0) {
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
    if (status.role) states.push(status.role);
    if (status.isDown) states.push("down");
    return blank(all);
  });
  let unknown: ServerEntry["unknown"];
  for (const { 0: words, index } of rest
    .replace(valueSeparators, (sign) => "\n".repeat(sign.length))
    .matchAll(/[^\n]+/g)) {
    const state = words.trim();
    if (state === "") continue;
    states.push(state);
    if (!parseStatusWords(state)) unknown ??= blameWords(state, index + words.search(/\S/), text, values);
  }
  const all = markFormerLeaderDown(states.join(", "));
  if (states.length > 0) values.set("state", all);
  // A part may not parse by itself: "former leader" is accepted only together with "down".
  return { values, numbers, ...(unknown && !parseStatusWords(all) && { unknown }) };
}

/** In `zxid=x`, blames the value. Other words at offset `at` of the entry should have been a status. */
function blameWords(words: string, at: number, entry: string, values: ServerEntry["values"]): ServerEntry["unknown"] {
  const field = columnFields.find((one) => one === matchColumnName(words)?.column);
  const [, sign, given = ""] = /^(\s*[=:]\s*)([^\s,;]+)/.exec(entry.slice(at + words.length)) ?? [];
  if (field === undefined || field === "role" || values.has(field) || sign === undefined) {
    return { at, fault: ["expected", ["oneOf", statusWords], ["written", quote(words)]] };
  }
  const expected = field === "zxid" || field === "snapshot" ? "zxid" : "anyInteger";
  return { at: at + words.length + sign.length, fault: ["expected", [expected], ["written", quote(given)]] };
}

/** Matches the zxid in `S1:8`, with the same groups as `bareZxid`. */
function matchZxidAfterColon(name: string | undefined, text: string): readonly (string | undefined)[] | undefined {
  if (name === undefined || !/^s\d+$/i.test(name)) return undefined;
  const [all, digits = ""] = counter.exec(text) ?? [];
  return all !== undefined && !port.test(digits) ? [all, undefined, digits] : undefined;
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
