/** One server told in words: `SID=1 ZXID=8 Leader`, `服务器1，zxid=8，宕机`, `Server A (1, 8)`, `zk3: 0x8 (leader, down)`. */
import { sidFromName } from "../../model/server-names.ts";
import { markFormerLeaderDown, parseStatusCell, parseStatusWords, statusColumns } from "../../model/server-states.ts";
import { columnFields, matchColumnName } from "../../values/field-names.ts";
import { voteNumberPattern } from "../../values/vote-tuples.ts";

export interface ServerEntry {
  /** By the names of columns. */
  readonly said: ReadonlyMap<string, string>;
  /** Those that stand in brackets without names, as a vote does. */
  readonly numbers: readonly string[];
  /** The first words that mean nothing here, and where they begin. */
  readonly unknown?: { readonly text: string; readonly at: number };
}

const value = String.raw`0x[\da-f]+|\d+(?:\s?[:-]\s?\d+)?|\(\s*\d[^()\p{L}]*\)`;
const pairs = new RegExp(
  String.raw`([\p{L}][\p{L}\p{N}._ -]*?)\s*(?:[=:]|\bis\b|为|是)?\s*(${value})(?![\p{L}\p{N}:]|\.\S)`,
  "giu",
);
const brackets = new RegExp(
  String.raw`\(\s*(${voteNumberPattern}(?:\s*,\s*${voteNumberPattern}){1,2})\s*(?=[,;)])`,
  "iu",
);
/** What a server has may stand right behind its name; what follows a colon at once is a port. */
const alone = new RegExp(
  String.raw`^(?:\s*(?:=|:\s|->?|→|,)?\s*(0x[\da-f]+)|\s*(?:=|:\s|->|→)\s*(${voteNumberPattern}))(?![\w:]|\.\S)`,
  "iu",
);
/** Ports that a colon stands before. */
const port = /^(?:[1-9]\d{3,4})$/;
const counter = /^:(\d+)(?![\w:]|\.\S)/;
const answers = /(\p{L}+)\s*[=:]\s*(\p{L}+)/gu;
/** What joins the parts of a phrase, and those of a list. */
const joints = /[,;:=()、。>→]|\s-(?=\s)|(?<!\S)(?:的|and|has|had|with|its|和|以及)(?!\S)|\.(?=\s|$)|^\s*[*•-]+/giu;

/** What is said of one server is shorter; each way to read more takes longer than its length. */
const longest = 500;

const blank = (text: string) => " ".repeat(text.length);

/** Undefined where no server is named. What is understood is blanked, so that the rest keeps its place. */
export function parseServerEntry(text: string): ServerEntry | undefined {
  if (text.length > longest) return undefined;
  const said = new Map<string, string>();
  const [bullet = ""] = /^(?:[\s*•,-]|and\s|和|以及)*/i.exec(text) ?? [];
  const [first = ""] = /^\p{L}+\s+/u.exec(text.slice(bullet.length)) ?? [];
  // `leader S3 (3, 8)`
  const begin = bullet.length + (parseStatusWords(first) ? first.length : 0);
  const name = nameBefore(text.slice(begin));
  if (name !== undefined) said.set("sid", name);
  const end = begin + (name?.length ?? 0);
  let isNamed = name !== undefined;
  let numbers: readonly string[] = [];
  let rest = text.slice(0, begin) + blank(name ?? "") + text.slice(end);
  rest = rest.replace(brackets, (all, found: string) => {
    numbers = found.split(/\s*,\s*/);
    return blank(all);
  });
  rest = rest.replace(pairs, (all: string, title: string, given: string) => {
    const own = ownTitle(title);
    const column = columnFields.find((field) => field === matchColumnName(own ?? "")?.column);
    // An id goes before a name.
    if (own === undefined || column === undefined || (said.has(column) && !(column === "sid" && isNamed))) return all;
    if (column === "sid") isNamed = false;
    said.set(column, given);
    const before = title.length - own.length;
    return all.slice(0, before) + blank(all.slice(before));
  });
  const [zxid = "", hex, given] = alone.exec(rest.slice(end)) ?? counterBehind(name, rest.slice(end)) ?? [];
  // `a: 8` may be any setting of another program.
  if (zxid !== "" && /\d/.test(name ?? "") && !said.has("zxid") && numbers.length === 0) {
    said.set("zxid", hex ?? given ?? "");
    rest = rest.slice(0, end) + blank(zxid) + rest.slice(end + zxid.length);
  }
  if (!said.has("sid")) return undefined;
  const states: string[] = [];
  rest = rest.replace(answers, (all: string, title: string, answer: string) => {
    const column = matchColumnName(title)?.column;
    if (column === "role") return blank(all.slice(0, -answer.length)) + answer;
    const question = statusColumns.find((one) => one === column);
    const standing = question && parseStatusCell(question, answer);
    if (!standing) return all;
    states.push(standing.role ?? "", standing.isDown ? "down" : "");
    return blank(all);
  });
  let unknown: ServerEntry["unknown"];
  for (const { 0: words, index } of rest.replace(joints, (sign) => "\n".repeat(sign.length)).matchAll(/[^\n]+/g)) {
    const state = words.trim();
    if (state === "") continue;
    states.push(state);
    unknown ??= parseStatusWords(state) ? undefined : { text: state, at: index + words.search(/\S/) };
  }
  const all = markFormerLeaderDown(states.filter((state) => state !== "").join(", "));
  if (all !== "") said.set("state", all);
  // A word may need others beside it: `was leader, crashed`.
  return { said, numbers, ...(unknown && !parseStatusWords(all) && { unknown }) };
}

/** `S1:8`, where that is no port */
function counterBehind(name = "", text: string): readonly (string | undefined)[] | undefined {
  const [all, digits = ""] = counter.exec(text) ?? [];
  return all !== undefined && /^s\d+$/i.test(name) && !port.test(digits) ? [all, undefined, digits] : undefined;
}

/** The end of some words that is the name of a column: what stands before it says something else. */
function ownTitle(title: string): string | undefined {
  const starts = [0, ...[...title.matchAll(/\s+|^的/g)].map(({ 0: blanks, index }) => index + blanks.length)];
  return starts.map((at) => title.slice(at)).find((part) => matchColumnName(part));
}

/** What the phrase begins with, where that names a server: `S1`, `Server A`. */
function nameBefore(text: string): string | undefined {
  const found = [/^[^\s,;:=(的]+(?=的)/, /^[^\s,;:=(]+\s[^\s,;:=(]+/, /^[^\s,;:=(]+/].flatMap(
    (form) => form.exec(text)?.[0] ?? [],
  );
  return found.find((name) => {
    const column = matchColumnName(name.split(/\s/, 1)[0] ?? "")?.column ?? "sid";
    return column === "sid" && !/^\d+(?:\s|$)/.test(name) && sidFromName(name) !== undefined;
  });
}
