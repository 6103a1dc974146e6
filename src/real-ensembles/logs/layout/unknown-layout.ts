/**
 * Parses lines in an unknown layout. ZooKeeper's messages are the same in every layout, so the message is found by its
 * text. The time, server and thread are then taken from the text around it.
 */

import { translateGlibcMessages } from "../os-messages.ts";
import type { Entry, Pattern } from "../records.ts";
import { completeTimestamp, findTimestamps } from "../time/parse-timestamp.ts";
import { type Line, parseSid } from "./known-layouts.ts";

/** How many characters around a message are searched for its time, thread and server. */
const maxContextLength = 2000;
/** How far to look back for a header field, such as a class or thread name. */
const maxNameLength = 200;
/** How many positions are tried as the start of a message. */
const maxStarts = 16;
const maxEnds = 48;

/** Matches a search command such as grep that was copied along with its output. */
const searchCommand = /(?:^|[\s|$#>])(?:[ez]?grep|rg|findstr|Select-String) +\S/;

/** A ZooKeeper message after `echo "` is part of a shell script, not of a log. */
const printCommand = /(?:^|[\s;&({"'])(?:echo|printf) +(?:(?:-[neE]+|>&2) +)*(?:"[^"]*|'[^']*|[^"'|;&>]*)$/;

export interface FoundMessage {
  readonly line: Line;
  readonly entry: Entry | undefined;
  /** The exception that follows the message on the same line. */
  readonly cause: string | undefined;
}

interface Hit {
  readonly at: number;
  readonly pattern: Pattern | undefined;
}

export class MessageFinder {
  readonly #patterns: readonly Pattern[];
  readonly #idKeywords: readonly string[];

  constructor(patterns: readonly Pattern[], idKeywords: readonly string[]) {
    this.#patterns = patterns;
    this.#idKeywords = idKeywords;
  }

  /**
   * `text` is a whole sanitized line. If the caller has parsed the header, it is only the message, and `thread` is
   * given.
   */
  find(text: string, patterns: readonly Pattern[], thread?: string): FoundMessage | undefined {
    // Skip a pasted command such as `grep LOOKING`, which looks like a message but is not one.
    const isSkipped = thread === undefined ? searchCommand.test(text) : patterns.length === 0;
    return isSkipped ? undefined : this.#findLongest(text, patterns, thread);
  }

  #findLongest(text: string, patterns: readonly Pattern[], thread: string | undefined): FoundMessage | undefined {
    let first = Number.POSITIVE_INFINITY;
    let longest: FoundMessage | undefined;
    let longestEnd = 0;
    for (const { at, pattern } of this.#hits(text, patterns)) {
      if (thread === undefined && printCommand.test(text.slice(0, at))) continue;
      if (!pattern) return thread === undefined ? parseIdOnlyLine(text, at) : undefined;
      for (const from of possibleStarts(text, at, thread)) {
        const { end = 0, ...found } = messageFrom(text, from, pattern, thread) ?? {};
        // One message can be a prefix of another, so the longest match wins.
        if (!("entry" in found) || end <= longestEnd) continue;
        if (needsHeader(found.entry) && (first < at || !endsLikeHeader(text.slice(0, from)))) continue;
        longest = found;
        longestEnd = end;
        break;
      }
      if (longestEnd === text.length) return longest;
      first = Math.min(first, at);
    }
    return longest;
  }

  hasKeyword(text: string): boolean {
    for (const { pattern } of this.#hits(text, this.#patterns)) return pattern !== undefined;
    return false;
  }

  *#hits(text: string, patterns: readonly Pattern[]): Generator<Hit> {
    let isKnown = false;
    for (const pattern of patterns) {
      for (const word of pattern.words) {
        const at = findKeyword(word, text);
        if (at < 0 || at >= maxContextLength) continue;
        isKnown = true;
        // `word` may begin with spaces or punctuation that precede the message.
        yield { at: at + Math.max(0, word.search(/\w/)), pattern };
      }
    }
    for (const word of isKnown ? [] : this.#idKeywords) {
      const at = text.indexOf(word);
      if (at >= 0 && at < maxContextLength) yield { at, pattern: undefined };
    }
  }
}

/**
 * Returns the position of a keyword, or -1. A keyword that ends in a line break matches only at the end of the line.
 */
function findKeyword(word: string, text: string): number {
  if (word.charCodeAt(word.length - 1) >= 0x20) return text.indexOf(word);
  return text.endsWith(word.slice(0, -1)) ? text.length - word.length + 1 : -1;
}

function parseIdOnlyLine(text: string, at: number): FoundMessage {
  return { line: lineAround(text, at, text.length), entry: undefined, cause: undefined };
}

/** Yields the possible starts of a message that has a keyword at `at`: first `at`, then each earlier word. */
function* startsBefore(text: string, at: number): Generator<number> {
  yield at;
  let count = 1;
  for (let from = at - 1; from >= 0 && count < maxStarts && at - from < maxContextLength; from--) {
    const next = text[from + 1] as string;
    // The hyphen in a name such as docker-entrypoint.sh does not end a word.
    const isWordEnd =
      /[\s"'`|>:\])]/.test(text[from] as string) ||
      (text[from] === "-" && !/[a-z]/.test(text[from - 1] ?? "")) ||
      (text[from] === "*" && next !== "*");
    const isWordStart = isWordEnd && /[^\s-]/.test(next);
    if (isWordStart && from + 1 < at) {
      yield from + 1;
      count++;
    }
    if (from === 0 && !isWordStart) yield 0;
  }
}

/** Matches text that may come right after a log message, such as a class name, a timestamp, a quote or an exception. */
const afterMessage =
  /\s+(?=\d{4}-\d\d-\d\d[T ]\d\d:)|\s+[([{]|\s{2,}|["'`<|,;)\]}]|\\[nrtu]|\s*(?=(?:javax?|org|com|io|sun|jdk)\.[\w.$]*(?:Exception|Error)\b)|\s+(?=[\w.-]+=)/g;

/** Matches the class and thread that some layouts put at the end of a line. */
const trailingClass = /(?<! ) +\((?:[\w$]+\.)*[A-Z][\w$]*(?:\.java)?(?::\d+)?\)(?: \[.*\])?$/;

function messageFrom(
  text: string,
  from: number,
  pattern: Pattern,
  thread = threadIn(text.slice(Math.max(0, from - maxContextLength), from)) ?? "",
): (FoundMessage & { readonly entry: Entry; readonly end: number }) | undefined {
  const whole = text.slice(from).trimEnd();
  for (const end of endsOf(whole)) {
    const entry = pattern.parse(whole.slice(0, end).trimEnd(), thread);
    const to = from + end;
    if (entry) return { line: lineAround(text, from, to), entry, cause: findException(whole.slice(end)), end: to };
  }
  return undefined;
}

/** Yields the possible ends of the message that `text` starts with, longest first. */
function* endsOf(text: string): Generator<number> {
  yield text.length - (trailingClass.exec(text.slice(-maxContextLength))?.[0].length ?? 0);
  const ends = [...text.slice(0, maxContextLength).matchAll(afterMessage)]
    .map(({ index }) => index)
    .filter((end) => end > 0);
  yield* ends.slice(0, maxEnds).reverse();
}

const level = "(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL|SEVERE|NOTICE)";
const levels = new RegExp(`\\b${level}\\b`, "i");
const onlyLevel = new RegExp(`^\\W*${level}\\W*$`, "i");
/** Matches a Java class name with an optional line number, such as `org.apache.Foo` or `QuorumPeer@1200`. */
const classes =
  /(?:\b(?:[a-z][\w-]*\.)+[A-Z][\w$]*|\b(?=\w*[a-z])[A-Z]\w*[A-Z][\w$]*|\b(?:Leader|Learner|Listener|Follower|Observer|Login)\b)(?:\.java)?(?:[@:]\d+)?/;
const onlyClass = new RegExp(`^${classes.source}:?$`);

const headerFields: readonly RegExp[] = [
  /[\s\]:|-]+/,
  // A thread, in brackets or without them.
  /\[(?:[^[\]]|\[[^[\]]*\])*\]|\((?:[^()]|\([^()]*\))*\)|\w+\[myid=\d+\]/,
  // A date, a time or a process id.
  /\d[\d:.,/TZ+-]*(?=\s)/,
  /\w+=(?:"[^"]*"|\S+) /,
  classes,
];
const headerField = new RegExp(headerFields.map(({ source }) => source).join("|"), "y");

/** Most of ZooKeeper's messages begin like a sentence, and no header field does. */
const sentenceStart = /^[A-Z][a-z]+(?:'t)?(?:[:,]? |$)/;

/** Parses a line that no pattern recognizes. Undefined if it is unclear where its message begins. */
export function parseLineAfterLevel(text: string, levelEnd: number): Line | undefined {
  let from = levelEnd;
  headerField.lastIndex = from;
  while (from < maxContextLength && headerField.test(text)) from = headerField.lastIndex;
  const rest = text.slice(from).trimEnd();
  if (!sentenceStart.test(rest)) return undefined;
  const [length = 0] = endsOf(rest);
  return lineAround(text, from, from + length);
}

function endsLikeHeader(before: string): boolean {
  const [secondLast = "", last = ""] = before.slice(-maxNameLength).trimEnd().split(/\s+/).slice(-2);
  if (
    last === "" ||
    /[\])|>"'»›\-–—}]:?$|\b(?:msg|message|log|text)=$|\[myid=\d+\]\S*$/i.test(last) ||
    /^\d*:?$/.test(last)
  )
    return true;
  // Drop a leading name, so that `zk1:INFO` is recognized as a level.
  const own = last.slice(last.lastIndexOf(":", last.length - 2) + 1).replace(/:$/, "");
  if (onlyLevel.test(own) || onlyClass.test(own) || /^[\w.-]+=\S+$/.test(last)) return true;
  // A header can also end in a class and method, such as `QuorumPeer run`.
  return onlyClass.test(secondLast) && /^[a-z]\w*$/.test(last);
}

function lineAround(text: string, from: number, to: number): Line {
  const before = text.slice(Math.max(0, from - maxContextLength), from);
  const after = text.slice(to, to + maxContextLength);
  const stamps = findTimestamps(before);
  const stampsAfter = stamps.length > 0 ? [] : findTimestamps(after);
  const stamp = [...stamps, ...stampsAfter]
    .map((placed) => placed.stamp)
    .reduce((outer, own) => completeTimestamp(own, outer), undefined as Line["stamp"]);
  const thread = threadIn(before) ?? threadIn(after) ?? "";
  const id = /\bmyid["' ]*[:=]["' ]*(\d{1,16})\b/i.exec(before) ?? /\bmyid["' ]*[:=]["' ]*(\d{1,16})\b/i.exec(after);
  return {
    prefix: nameIn(blankOutTimestamps(before, stamps), stamps[0]?.from ?? 0),
    pod: /\bpod\b|\bk8s\b|kubernetes/i.test(before),
    stamp,
    myid: id ? parseSid(id[1] as string) : undefined,
    thread,
    message: text.slice(from, to).trimEnd(),
    headed: levels.test(before),
    certain: true,
  };
}

function blankOutTimestamps(text: string, stamps: readonly { readonly from: number; readonly to: number }[]): string {
  let rest = text;
  for (const { from, to } of stamps) rest = rest.slice(0, from) + " ".repeat(to - from) + rest.slice(to);
  return rest;
}

/** The thread name is usually in square brackets. Falls back to a class name. */
function threadIn(text: string): string | undefined {
  const bracketed = [...bracketContentsIn(text)].filter(
    (group) => !/^\W*$|^\s*[\d:.,\s/-]+$/.test(group) && !isLabel(group),
  );
  const thread = bracketed.find((group) => /myid=/.test(group)) ?? bracketed.at(-1);
  const findBare = () => (text.includes("[myid=") ? /[^\s"'=]*\[myid=\d+\][^\s"']*/.exec(text)?.[0] : undefined);
  const found = thread ?? findBare() ?? classes.exec(text)?.[0];
  return found?.trim().replace(/:[\w.$]+[@:][\d?]+$/, "");
}

function isLabel(group: string): boolean {
  return /^\s*(?:myid[:=]\d*|pod\/.*)\s*$/i.test(group) || onlyLevel.test(group);
}

function* bracketContentsIn(text: string): Generator<string> {
  let depth = 0;
  let start = 0;
  for (let at = 0; at < text.length; at++) {
    if (text[at] === "[" && depth++ === 0) start = at + 1;
    else if (text[at] === "]" && depth > 0 && --depth === 0) yield text.slice(start, at);
  }
}

const maxNameWords = 4;

/** Words that are not a server's name, such as levels, time zones and weekdays. */
const commonWords =
  /^(?:stdout|stderr|main|java|caused|by|suppressed|exception|error|in|log|msg|message|level|trace|debug|info|warn|warning|error|fatal|time|timestamp|ts|logger|thread|app|utc|gmt|[a-z]?[ecmpj][sde]?t|mon|tue|wed|thu|fri|sat|sun|[周星期]*[一二三四五六日]|f|p|n|v\d+)$/i;

/** Finds the server, container or file name in the text before a message, whose timestamps are blanked out. */
function nameIn(text: string, timestampOffset: number): string | undefined {
  // A leading word in brackets is a server if a timestamp follows or it ends in a digit. Otherwise it is a thread.
  const inBrackets = timestampOffset > 0 ? /^\s*\[([a-z][\w.@-]*)\]/i : /^\s*\[([a-z][\w.@-]*\d)\]/i;
  const named =
    /\bpod\/([\w.-]+)/.exec(text) ?? inBrackets.exec(timestampOffset > 0 ? text.slice(0, timestampOffset) : text);
  if (named?.[1] && !onlyLevel.test(named[1]) && !onlyClass.test(named[1])) return named[1];
  const outer = text.slice(0, endOfName(text)).replace(/\b(?:Caused by|Suppressed): *$/, " ");
  const words = outer
    .split(/[\s|>»›│"'`,;=<{}()]+/)
    .map((word) => word.replace(/\[\d+\]:?$/, "").replace(/:\d*:?$|-\d+-$/, ""));
  const names = words.filter(
    (word) =>
      /^[\p{L}\d/.][\w.@/\\-]*$/u.test(word) && /\p{L}/u.test(word) && !commonWords.test(word) && !onlyClass.test(word),
  );
  return names.length > 0 ? names.slice(0, maxNameWords).join(" ") : undefined;
}

/** A server's name can only come before the first level, bracket or class name. */
function endOfName(text: string): number {
  const at = text.search(/\[(?!\d+\])|\b(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL|SEVERE)\b/);
  const named = text.search(classes);
  return Math.min(at < 0 ? text.length : at, named < 0 ? text.length : named);
}

const exceptions =
  /(?:^|[\s|:,=+>"\])])(?:Caused by: )?((?:[a-z_][\w$]*\.)+(?:[A-Z][\w$]*?)?(?:Exception|Error)\b(?:: [^"\\]*)?)/;

export function findException(text: string): string | undefined {
  const exception = exceptions
    .exec(text.slice(0, maxContextLength))?.[1]
    ?.replace(/\s*at (?:[\w$/@-]+\.)+[\w$<>]+\(.*$/, "")
    .trim();
  return exception === undefined ? undefined : translateGlibcMessages(exception);
}

/** With a known thread, `text` is only the message. */
function possibleStarts(text: string, at: number, thread: string | undefined): Iterable<number> {
  return thread === undefined ? startsBefore(text, at) : [0];
}

/** "LOOKING" and `server.N=` also occur inside other messages. They count only directly after the header. */
function needsHeader(entry: FoundMessage["entry"]): boolean {
  return entry?.kind === "state" || entry?.kind === "member";
}
