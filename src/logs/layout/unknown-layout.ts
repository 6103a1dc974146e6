/**
 * Lines whose layout is not known. The texts of ZooKeeper's messages are the same in all of them: so the message is found
 * by its own text, and time, server and thread are taken from what stands around it.
 */

import type { Line } from "../model/line.ts";
import type { Entry, Pattern } from "../model/record.ts";
import { translateGlibcMessages } from "../os-messages/glibc.ts";
import { completeTimestamp, findTimestamps } from "../time/timestamp.ts";
import { parseSid } from "./layouts.ts";

/** What stands before a message, and behind it, is looked at no further. */
const maxAround = 2000;
/** No name of a class or thread is longer. */
const maxName = 200;
/** So many places before a text that is sought, and behind the message, are tried for its ends. */
const maxStarts = 16;
const maxEnds = 48;

/** A command that searches a log for a text, copied with what it found. */
const sought = /(?:^|[\s|$#>])(?:[ez]?grep|rg|findstr|Select-String) +\S/;

/** A message in a line, and what it says; `entry` is undefined where only the id in it matters. */
export interface FoundMessage {
  readonly line: Line;
  readonly entry: Entry | undefined;
  /** The exception that stands behind it in the same line. */
  readonly cause: string | undefined;
}

interface Hit {
  readonly at: number;
  readonly pattern: Pattern | undefined;
}

/** Finds messages in lines by their texts. */
export class MessageFinder {
  readonly #patterns: readonly Pattern[];
  readonly #others: readonly string[];

  /** @param others texts with which messages begin that no pattern knows, and that show an id */
  constructor(patterns: readonly Pattern[], others: readonly string[]) {
    this.#patterns = patterns;
    this.#others = others;
  }

  /**
   * The message in a line, undefined where there is none that is known.
   *
   * @param text fit for a terminal
   * @param patterns those that can know it
   * @param thread where the text is known to begin with the message: the thread that wrote it; an id alone is then of no use
   */
  find(text: string, patterns: readonly Pattern[], thread?: string): FoundMessage | undefined {
    // An id alone is no message.
    if (thread === undefined ? sought.test(text) : patterns.length === 0) return undefined;
    let first = Number.POSITIVE_INFINITY;
    let [longest, reach]: [FoundMessage | undefined, number] = [undefined, 0];
    for (const { at, pattern } of this.#hits(text, patterns)) {
      if (!pattern) return thread === undefined ? onlyId(text, at) : undefined;
      for (const from of thread === undefined ? startsBefore(text, at) : [0]) {
        const { end = 0, ...found } = messageFrom(text, from, pattern, thread) ?? {};
        // A message may begin as another does; what says more of the line is right.
        if (!("entry" in found) || end <= reach) continue;
        // A state is one word, which may stand in any sentence, and a member is one of a list (ZOO_SERVERS).
        const { kind } = found.entry;
        if ((kind === "state" || kind === "member") && (first < at || !isFront(text.slice(0, from)))) continue;
        [longest, reach] = [found, end];
        break;
      }
      if (reach === text.length) return longest;
      first = Math.min(first, at);
    }
    return longest;
  }

  /** Whether a message that a pattern knows may begin in the text. */
  knows(text: string): boolean {
    for (const { pattern } of this.#hits(text, this.#patterns)) return pattern !== undefined;
    return false;
  }

  /** Where the texts stand that are sought, in the order of the patterns. */
  *#hits(text: string, patterns: readonly Pattern[]): Generator<Hit> {
    let isKnown = false;
    for (const pattern of patterns) {
      for (const word of pattern.words) {
        const at = placeOf(word, text);
        if (at < 0 || at >= maxAround) continue;
        isKnown = true;
        // What a word begins with that is no letter only stands before the message.
        yield { at: at + Math.max(0, word.search(/\w/)), pattern };
      }
    }
    for (const word of isKnown ? [] : this.#others) {
      const at = text.indexOf(word);
      if (at >= 0 && at < maxAround) yield { at, pattern: undefined };
    }
  }
}

/** Where a word stands in a line; one that ends with a line break ends the line. */
function placeOf(word: string, text: string): number {
  if (word.charCodeAt(word.length - 1) >= 0x20) return text.indexOf(word);
  return text.endsWith(word.slice(0, -1)) ? text.length - word.length + 1 : -1;
}

function onlyId(text: string, at: number): FoundMessage {
  return { line: lineAround(text, at, text.length), entry: undefined, cause: undefined };
}

/** Where a message may begin that has a known text at `at`: there, or some words before. */
function* startsBefore(text: string, at: number): Generator<number> {
  yield at;
  let count = 1;
  for (let from = at - 1; from >= 0 && count < maxStarts && at - from < maxAround; from--) {
    const next = text[from + 1] as string;
    // A name such as docker-entrypoint.sh is one word.
    const isParted =
      /[\s"'`|>:\])]/.test(text[from] as string) ||
      (text[from] === "-" && !/[a-z]/.test(text[from - 1] ?? "")) ||
      (text[from] === "*" && next !== "*");
    const isBegin = isParted && /[^\s-]/.test(next);
    if (isBegin && from + 1 < at) {
      yield from + 1;
      count++;
    }
    if (from === 0 && !isBegin) yield 0;
  }
}

/** What may stand behind a message: a class, a thread, a time, a quote, a line end that was written out, an exception. */
const behind =
  /\s+(?=\d{4}-\d\d-\d\d[T ]\d\d:)|\s+[([{]|\s{2,}|["'`<|,;)\]}]|\\[nrtu]|\s*(?=(?:javax?|org|com|io|sun|jdk)\.[\w.$]*(?:Exception|Error)\b)|\s+(?=[\w.-]+=)/g;

/** Class and thread as some layouts have them at the end. */
const place = /(?<! ) +\((?:[\w$]+\.)*[A-Z][\w$]*(?::\d+)?\)(?: \[.*\])?$/;

function messageFrom(
  text: string,
  from: number,
  pattern: Pattern,
  thread = threadIn(text.slice(Math.max(0, from - maxAround), from)) ?? "",
): (FoundMessage & { readonly entry: Entry; readonly end: number }) | undefined {
  const whole = text.slice(from).trimEnd();
  for (const end of endsOf(whole)) {
    const entry = pattern.parse(whole.slice(0, end).trimEnd(), thread);
    const to = from + end;
    if (entry) return { line: lineAround(text, from, to), entry, cause: findException(whole.slice(end)), end: to };
  }
  return undefined;
}

/** Where a message may end that a text begins with: before class and thread, and else as late as may be. */
function* endsOf(text: string): Generator<number> {
  yield text.length - (place.exec(text.slice(-maxAround))?.[0].length ?? 0);
  const ends = [...text.slice(0, maxAround).matchAll(behind)].map(({ index }) => index).filter((end) => end > 0);
  yield* ends.slice(0, maxEnds).reverse();
}

const level = "(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL|SEVERE|NOTICE)";
const levels = new RegExp(`\\b${level}\\b`, "i");
const onlyLevel = new RegExp(`^\\W*${level}\\W*$`, "i");
/** A class, as layouts shorten it or not: with a package, or with capitals within; the line of the source may follow. */
const classes =
  /(?:\b(?:[a-z][\w-]*\.)+[A-Z][\w$]*|\b(?=\w*[a-z])[A-Z]\w*[A-Z][\w$]*|\b(?:Leader|Learner|Listener|Follower|Observer|Login)\b)(?:\.java)?(?:[@:]\d+)?/;
const onlyClass = new RegExp(`^${classes.source}:?$`);

/** Whether a text ends as that does which layouts put before a message, and not as a sentence. */
function isFront(before: string): boolean {
  const [said = "", last = ""] = before.slice(-maxName).trimEnd().split(/\s+/).slice(-2);
  if (
    last === "" ||
    /[\])|>"'»›\-–—}]:?$|\b(?:msg|message|log|text)=$|\[myid=\d+\]\S*$/i.test(last) ||
    /^\d*:?$/.test(last)
  )
    return true;
  // With colons between, the last of several; or a field, "pod=zk-0".
  const own = last.slice(last.lastIndexOf(":", last.length - 2) + 1).replace(/:$/, "");
  if (onlyLevel.test(own) || onlyClass.test(own) || /^[\w.-]+=\S+$/.test(last)) return true;
  // Some name the method after the class.
  return onlyClass.test(said) && /^[a-z]\w*$/.test(last);
}

/** What a line says beside its message. */
function lineAround(text: string, from: number, to: number): Line {
  const before = text.slice(Math.max(0, from - maxAround), from);
  const after = text.slice(to, to + maxAround);
  const stamps = findTimestamps(before);
  const behindIt = stamps.length > 0 ? [] : findTimestamps(after);
  const stamp = [...stamps, ...behindIt]
    .map((placed) => placed.stamp)
    .reduce((outer, own) => completeTimestamp(own, outer), undefined as Line["stamp"]);
  const thread = threadIn(before) ?? threadIn(after) ?? "";
  const id = /\bmyid["' ]*[:=]["' ]*(\d{1,16})\b/i.exec(before) ?? /\bmyid["' ]*[:=]["' ]*(\d{1,16})\b/i.exec(after);
  return {
    prefix: nameIn(blanked(before, stamps), stamps[0]?.from ?? 0),
    pod: /\bpod\b|\bk8s\b|kubernetes/i.test(before),
    stamp,
    myid: id ? parseSid(id[1] as string) : undefined,
    thread,
    message: text.slice(from, to).trimEnd(),
    headed: levels.test(before),
    certain: true,
  };
}

function blanked(text: string, stamps: readonly { readonly from: number; readonly to: number }[]): string {
  let rest = text;
  for (const { from, to } of stamps) rest = rest.slice(0, from) + " ".repeat(to - from) + rest.slice(to);
  return rest;
}

/** The name of the thread that a text has in brackets, which may have brackets within; or else a class. */
function threadIn(text: string): string | undefined {
  const bracketed = [...groupsIn(text)].filter((group) => !/^\W*$|^\s*[\d:.,\s/-]+$/.test(group) && !isLabel(group));
  const thread = bracketed.find((group) => /myid=/.test(group)) ?? bracketed.at(-1);
  const findBare = () => (text.includes("[myid=") ? /[^\s"'=]*\[myid=\d+\][^\s"']*/.exec(text)?.[0] : undefined);
  const found = thread ?? findBare() ?? classes.exec(text)?.[0];
  return found?.trim().replace(/:[\w.$]+[@:][\d?]+$/, "");
}

/** Whether what stands in brackets is a level, an id or the name of a pod. */
function isLabel(group: string): boolean {
  return /^\s*(?:myid[:=]\d*|pod\/.*)\s*$/i.test(group) || onlyLevel.test(group);
}

/** What stands in brackets, those that are within others left in. */
function* groupsIn(text: string): Generator<string> {
  let [depth, start] = [0, 0];
  for (let at = 0; at < text.length; at++) {
    if (text[at] === "[" && depth++ === 0) start = at + 1;
    else if (text[at] === "]" && depth > 0 && --depth === 0) yield text.slice(start, at);
  }
}

/** So many words tell whose a line is, at most. */
const maxNames = 4;

/** Words that stand before lines without telling whose they are. */
const commonWords =
  /^(?:stdout|stderr|main|java|caused|by|suppressed|exception|error|in|log|msg|message|level|trace|debug|info|warn|warning|error|fatal|time|timestamp|ts|logger|thread|app|utc|gmt|[a-z]?[ecmpj][sde]?t|mon|tue|wed|thu|fri|sat|sun|[周星期]*[一二三四五六日]|f|p|n|v\d+)$/i;

/**
 * The name of the server, container or file that stands before a line: what is left when times, level, thread, class and
 * numbers are taken away.
 *
 * @param text without its times
 * @param time where the first of them stood; a name in brackets stands before it, and a thread behind
 */
function nameIn(text: string, time: number): string {
  // A line of an exception has no time, and a thread there no number at its end.
  const inBrackets = time > 0 ? /^\s*\[([a-z][\w.@-]*)\]/i : /^\s*\[([a-z][\w.@-]*\d)\]/i;
  const named = /\bpod\/([\w.-]+)/.exec(text) ?? inBrackets.exec(time > 0 ? text.slice(0, time) : text);
  if (named?.[1] && !onlyLevel.test(named[1]) && !onlyClass.test(named[1])) return named[1];
  const outer = text.slice(0, endOfName(text)).replace(/\b(?:Caused by|Suppressed): *$/, " ");
  const words = outer
    .split(/[\s|>»›│"'`,;=<{}()]+/)
    .map((word) => word.replace(/\[\d+\]:?$/, "").replace(/:\d*:?$|-\d+-$/, ""));
  const names = words.filter(
    (word) =>
      /^[\p{L}\d/.][\w.@/\\-]*$/u.test(word) && /\p{L}/u.test(word) && !commonWords.test(word) && !onlyClass.test(word),
  );
  return names.slice(0, maxNames).join(" ");
}

/** Where level, id or thread begin, which are no names. */
function endOfName(text: string): number {
  const at = text.search(/\[(?!\d+\])|\b(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL|SEVERE)\b/);
  const named = text.search(classes);
  return Math.min(at < 0 ? text.length : at, named < 0 ? text.length : named);
}

const exceptions =
  /(?:^|[\s|:,=+>"\])])(?:Caused by: )?((?:[a-z_][\w$]*\.)+(?:[A-Z][\w$]*?)?(?:Exception|Error)\b(?:: [^"\\]*)?)/;

/** The exception that a text has in it, with its message: of a line below a message, or of what stands behind one. */
export function findException(text: string): string | undefined {
  const said = exceptions
    .exec(text.slice(0, maxAround))?.[1]
    ?.replace(/\s*at (?:[\w$/@-]+\.)+[\w$<>]+\(.*$/, "")
    .trim();
  return said === undefined ? undefined : translateGlibcMessages(said);
}
