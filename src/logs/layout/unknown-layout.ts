/**
 * Parses lines in an unknown layout. ZooKeeper's messages are the same in every layout, so the message is found by its
 * text. The time, server and thread are then taken from the text around it.
 */

import type { Line } from "../model/parsed-line.ts";
import type { Entry, Pattern } from "../model/record.ts";
import { translateGlibcMessages } from "../os-messages/glibc.ts";
import { completeTimestamp, findTimestamps } from "../time/timestamp.ts";
import { parseSid } from "./layouts.ts";

/** In a log line with an unknown layout, the maximum number of characters examined before and after the message. */
const maxContextLength = 2000;
/** The maximum length of a class or thread name. */
const maxName = 200;
/**
 * If a log line's layout is unknown, the parser has to guess where the message starts and ends. These are the maximum
 * numbers of start and end positions that it tries.
 */
const maxStarts = 16;
const maxEnds = 48;

/** Matches a search command such as grep that was copied along with its output. */
const searchCommand = /(?:^|[\s|$#>])(?:[ez]?grep|rg|findstr|Select-String) +\S/;

/**
 * Matches text that ends inside the argument of `echo` or `printf`. A ZooKeeper message at that position is part of a
 * shell script, not of a log.
 */
const printCommand = /(?:^|[\s;&({"'])(?:echo|printf) +(?:(?:-[neE]+|>&2) +)*(?:"[^"]*|'[^']*|[^"'|;&>]*)$/;

/**
 * A known ZooKeeper message found in a log line with an unknown layout. `entry` is undefined if the line only reveals
 * the server's id.
 */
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

/** Finds known ZooKeeper messages anywhere in a log line by their keywords, without knowing the line's layout. */
export class MessageFinder {
  readonly #patterns: readonly Pattern[];
  readonly #others: readonly string[];

  /**
   * Creates a finder for the messages in `patterns`.
   *
   * @param others keywords of further log lines, which are read only for the server id that they contain
   */
  constructor(patterns: readonly Pattern[], others: readonly string[]) {
    this.#patterns = patterns;
    this.#others = others;
  }

  /**
   * Returns the known ZooKeeper message in a log line, or undefined if there is none.
   *
   * @param text a sanitized line
   * @param patterns the message patterns to try
   * @param thread the thread name. Pass it only if the line's header is already parsed, so that `text` starts with the
   * message.
   */
  find(text: string, patterns: readonly Pattern[], thread?: string): FoundMessage | undefined {
    // Return early if the line is a copied command such as `grep LOOKING`. Also return if the header is already parsed
    // and there is no pattern to try.
    if (thread === undefined ? searchCommand.test(text) : patterns.length === 0) return undefined;
    let first = Number.POSITIVE_INFINITY;
    let [longest, reach]: [FoundMessage | undefined, number] = [undefined, 0];
    for (const { at, pattern } of this.#hits(text, patterns)) {
      if (thread === undefined && printCommand.test(text.slice(0, at))) continue;
      if (!pattern) return thread === undefined ? onlyId(text, at) : undefined;
      for (const from of thread === undefined ? startsBefore(text, at) : [0]) {
        const { end = 0, ...found } = messageFrom(text, from, pattern, thread) ?? {};
        // One message can be a prefix of another, so the longest match wins.
        if (!("entry" in found) || end <= reach) continue;
        // Accept a state name (LOOKING) or a `server.N=` setting as a message only if it directly follows a log header.
        // Otherwise the state name may be part of a sentence, and the setting part of a list such as ZOO_SERVERS.
        const { kind } = found.entry;
        if ((kind === "state" || kind === "member") && (first < at || !endsLikeHeader(text.slice(0, from)))) continue;
        [longest, reach] = [found, end];
        break;
      }
      if (reach === text.length) return longest;
      first = Math.min(first, at);
    }
    return longest;
  }

  /** Checks whether the text contains a search keyword of any known ZooKeeper message. */
  knows(text: string): boolean {
    for (const { pattern } of this.#hits(text, this.#patterns)) return pattern !== undefined;
    return false;
  }

  /**
   * Searches the text for the keywords of known log messages, and yields the position of each one found. The results
   * are in the order of `patterns`.
   */
  *#hits(text: string, patterns: readonly Pattern[]): Generator<Hit> {
    let isKnown = false;
    for (const pattern of patterns) {
      for (const word of pattern.words) {
        const at = findKeyword(word, text);
        if (at < 0 || at >= maxContextLength) continue;
        isKnown = true;
        // A keyword may begin with spaces or punctuation that precede the message. Skip those characters.
        yield { at: at + Math.max(0, word.search(/\w/)), pattern };
      }
    }
    for (const word of isKnown ? [] : this.#others) {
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

function onlyId(text: string, at: number): FoundMessage {
  return { line: lineAround(text, at, text.length), entry: undefined, cause: undefined };
}

/**
 * Yields the offsets at which a log message may start, given that one of its keywords is at offset `at`. The first is
 * `at` itself, followed by the start of each earlier word.
 */
function* startsBefore(text: string, at: number): Generator<number> {
  yield at;
  let count = 1;
  for (let from = at - 1; from >= 0 && count < maxStarts && at - from < maxContextLength; from--) {
    const next = text[from + 1] as string;
    // Check whether a word ends at this character. The hyphen in a name such as docker-entrypoint.sh does not end a
    // word.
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

/**
 * Matches a position where a log message may end, because something else begins there: a class, thread, time, quote,
 * escaped line break or exception.
 */
const afterMessage =
  /\s+(?=\d{4}-\d\d-\d\d[T ]\d\d:)|\s+[([{]|\s{2,}|["'`<|,;)\]}]|\\[nrtu]|\s*(?=(?:javax?|org|com|io|sun|jdk)\.[\w.$]*(?:Exception|Error)\b)|\s+(?=[\w.-]+=)/g;

/** Matches the class and thread that some layouts put at the end of a line. */
const trailingClass = /(?<! ) +\((?:[\w$]+\.)*[A-Z][\w$]*(?::\d+)?\)(?: \[.*\])?$/;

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

/**
 * Yields the offsets at which a log message may end, given that `text` starts with the message. The first is the end of
 * the line, not counting a trailing class name. The others follow in descending order.
 */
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

/**
 * Checks whether `before` ends like the header of a log line (a level, class or bracket) rather than like part of a
 * sentence.
 */
function endsLikeHeader(before: string): boolean {
  const [said = "", last = ""] = before.slice(-maxName).trimEnd().split(/\s+/).slice(-2);
  if (
    last === "" ||
    /[\])|>"'»›\-–—}]:?$|\b(?:msg|message|log|text)=$|\[myid=\d+\]\S*$/i.test(last) ||
    /^\d*:?$/.test(last)
  )
    return true;
  // The text ends like a log header if its last word ends in a level or class (`zk1:INFO`), or is a field such as
  // `pod=zk-0`.
  const own = last.slice(last.lastIndexOf(":", last.length - 2) + 1).replace(/:$/, "");
  if (onlyLevel.test(own) || onlyClass.test(own) || /^[\w.-]+=\S+$/.test(last)) return true;
  // The text also ends like a log header if its last two words are a class and a method name.
  return onlyClass.test(said) && /^[a-z]\w*$/.test(last);
}

/** Builds a `Line` for the message between `from` and `to`, taking the other fields from the text around it. */
function lineAround(text: string, from: number, to: number): Line {
  const before = text.slice(Math.max(0, from - maxContextLength), from);
  const after = text.slice(to, to + maxContextLength);
  const stamps = findTimestamps(before);
  const behindIt = stamps.length > 0 ? [] : findTimestamps(after);
  const stamp = [...stamps, ...behindIt]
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

/**
 * Returns the thread name in a part of a log line. The name is in square brackets, which may be nested. If there is no
 * thread name, returns a class name instead.
 */
function threadIn(text: string): string | undefined {
  const bracketed = [...groupsIn(text)].filter((group) => !/^\W*$|^\s*[\d:.,\s/-]+$/.test(group) && !isLabel(group));
  const thread = bracketed.find((group) => /myid=/.test(group)) ?? bracketed.at(-1);
  const findBare = () => (text.includes("[myid=") ? /[^\s"'=]*\[myid=\d+\][^\s"']*/.exec(text)?.[0] : undefined);
  const found = thread ?? findBare() ?? classes.exec(text)?.[0];
  return found?.trim().replace(/:[\w.$]+[@:][\d?]+$/, "");
}

/** Checks whether text in square brackets is a log level, a server id or a pod name, and so is not a thread name. */
function isLabel(group: string): boolean {
  return /^\s*(?:myid[:=]\d*|pod\/.*)\s*$/i.test(group) || onlyLevel.test(group);
}

/** Yields the contents of each top-level pair of square brackets. */
function* groupsIn(text: string): Generator<string> {
  let [depth, start] = [0, 0];
  for (let at = 0; at < text.length; at++) {
    if (text[at] === "[" && depth++ === 0) start = at + 1;
    else if (text[at] === "]" && depth > 0 && --depth === 0) yield text.slice(start, at);
  }
}

/** The text before a log message may name the server. At most this many of its words are used as the name. */
const maxNames = 4;

/** Words that often precede a message but do not identify a server. */
const commonWords =
  /^(?:stdout|stderr|main|java|caused|by|suppressed|exception|error|in|log|msg|message|level|trace|debug|info|warn|warning|error|fatal|time|timestamp|ts|logger|thread|app|utc|gmt|[a-z]?[ecmpj][sde]?t|mon|tue|wed|thu|fri|sat|sun|[周星期]*[一二三四五六日]|f|p|n|v\d+)$/i;

/**
 * Extracts the server, container or file name from the start of a log line. The name is what remains after the times,
 * level, thread, class and numbers are removed.
 *
 * @param text the text before the message, with its timestamps replaced by spaces
 * @param time the offset of the first timestamp. Bracketed text before that offset is a name, and after it a thread.
 */
function nameIn(text: string, time: number): string {
  // Choose the pattern for a server name in brackets. If no timestamp follows the name, as in a stack trace, the name
  // must end in a digit: `[zk1]`.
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

/**
 * Returns the offset of the first log level, bracket or class name in a log line. A server or container name can only
 * come before that offset.
 */
function endOfName(text: string): number {
  const at = text.search(/\[(?!\d+\])|\b(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL|SEVERE)\b/);
  const named = text.search(classes);
  return Math.min(at < 0 ? text.length : at, named < 0 ? text.length : named);
}

const exceptions =
  /(?:^|[\s|:,=+>"\])])(?:Caused by: )?((?:[a-z_][\w$]*\.)+(?:[A-Z][\w$]*?)?(?:Exception|Error)\b(?:: [^"\\]*)?)/;

/** Finds a Java exception in the text, and returns its class name and message. Returns undefined if there is none. */
export function findException(text: string): string | undefined {
  const said = exceptions
    .exec(text.slice(0, maxContextLength))?.[1]
    ?.replace(/\s*at (?:[\w$/@-]+\.)+[\w$<>]+\(.*$/, "")
    .trim();
  return said === undefined ? undefined : translateGlibcMessages(said);
}
