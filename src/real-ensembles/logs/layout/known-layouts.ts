import { memoize } from "../memoize.ts";
import { translateOsMessages } from "../os-messages.ts";
import { completeTimestamp, msOfDay, parseZoneOffset, type Timestamp } from "../time/parse-timestamp.ts";
import { dayMs, daysFromCivil } from "../time/time-zone.ts";

export interface Line {
  /** The container, pod or host name that docker compose, kubectl or syslog added before the line. */
  readonly prefix: string | undefined;
  readonly pod: boolean;
  readonly stamp: Timestamp | undefined;
  /** Set if the header or the thread name shows it. */
  readonly myid: number | undefined;
  /** The thread name, or else the class name, or "". */
  readonly thread: string;
  readonly message: string;
  /** True if a level, thread or class precedes the message. The lines of a stack trace have no such header. */
  readonly headed: boolean;
  /** If false, `message` may still include a part of the header. */
  readonly certain: boolean;
}

const escapes =
  // biome-ignore lint/suspicious/noControlCharactersInRegex: what must not reach a terminal is just what is sought
  /\x1b\[[0-?]*[ -/]*[@-~]|\x9b[0-?]*[ -/]*[@-~]|\x1b\][^\x07\x1b]*(?:\x07|\x1b\\)?|\x1b[ -/]*[0-~]/g;

/** Removes escape sequences and invisible characters, and translates operating system messages into English. */
export function sanitizeLine(text: string): string {
  if (isPrintableAscii(text)) return text;
  const shown = text
    .replace(escapes, "")
    .replace(/\t/g, " ")
    .replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, "");
  return /[^\0-\x7f]/.test(shown) ? translateOsMessages(shown) : shown;
}

/** Returns "zk1" for a docker compose line such as "zk1 | …". Undefined if there is no prefix, or the line has JSON. */
export function composePrefixOf(text: string): string | undefined {
  const name = matchAt(compose, text, 0)?.[1];
  return name === undefined || text.includes('{"') ? undefined : name;
}

/** This runs for every line, and a loop is faster than a regular expression. */
function isPrintableAscii(text: string): boolean {
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code < 0x20 || code > 0x7e) return false;
  }
  return true;
}

/** The prefix of docker compose or Swarm, such as "zk1 | ". */
const compose = /([\w.@-]+) +\| ?/y;
const pod = /\[pod\/([\w.-]+)\/[\w.-]+\] ?/y;
const syslog =
  /(?:<\d+>)?([A-Z][a-z]{2}) +(\d{1,2}) (\d\d):(\d\d):(\d\d)(?:\.(\d{1,9}))? (\S+) [^\s:[\]]+(?:\[\d+\])?: ?/y;
const syslogTag = / (\S+) [\w./-]+\[\d+\]: ?/y;
const date =
  /\[?((\d{4})[-/](\d\d)[-/](\d\d)[ T](\d\d):(\d\d):(\d\d)(?:[.,](\d{1,9}))?(?: ?(Z|UTC|GMT|[+-]\d\d(?::?\d\d)?)(?![\w-]))?)\]? ?/y;
/** containerd and CRI-O add "stdout F " to each line (F: full line, P: partial line). */
const cri = /(?:stdout|stderr) [FP](?::\S*)? /y;
const monthDay = /\[?((\d\d)[-/](\d\d)[ T](\d\d):(\d\d):(\d\d)(?:[.,](\d{1,9}))?)\]? /y;

/** Matches the start of logback's default layout: the time of day, followed by the thread. */
const timeOnly = /((\d\d):(\d\d):(\d\d)\.(\d{3})) (?=\[)/y;

const levels = "(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL)";
/** Matches Apache's layout, "[myid:1] - INFO  [thread:Class@line] - message", and Debian's, which has no id. */
const apacheLayout = new RegExp(
  ` *(?:\\[myid[:=](\\d*)\\] )?- ${levels} +\\[(.*?)(?::[\\w.$]+@[\\d?]+)?\\](?:\\[[^\\]]*\\])? - `,
  "y",
);
/** A header up to the end of the level: "INFO " (Confluent, Strimzi) or "[thread] INFO " (logback). */
const levelFirstLayout = new RegExp(` *(?:\\[myid[:=](\\d*)\\])?[ -]*(?:\\[(.*?)\\] +)?\\[?${levels}\\]?:? +`, "y");
const threadFirst = /\[(.*?)\] +/y;
/** A class before the message, such as "o.a.z.QuorumPeer - " or "Leader: ", but not a word such as "Notification: ". */
const classFirst =
  /(?![A-Z]+ )((?:[\w$]+\.)+[A-Z][\w$]*|[A-Z][a-z\d_$]*[A-Z][\w$]*|Leader|Learner|Follower|Observer)(?<!Exception|Error)(?::\d+)?(?: -|:) /y;
const classLast = / \(((?:[\w$]+\.)*[A-Z][\w$]*)(?::\d+)?\)(?: \[(.*)\])?$/;
/** For speed, only this many final characters are searched for a trailing class and thread. */
const maxTrailingClassLength = 1000;
const threadId = /\[myid=(\d+)\]/;

/**
 * Parses a sanitized line. If its layout is unknown, as in a stack trace, everything after any timestamp and container
 * name becomes the message.
 */
export function parseLine(text: string): Line {
  return parseDefaultLayout(text) ?? parseAnyLayout(text);
}

function parseAnyLayout(text: string): Line {
  const { at, prefix, isPod, stamp } = parsePrefixes(text);
  const head = stamp ? parseHeader(text, at) : undefined;
  const { thread, message } = head ?? { thread: "", message: text.slice(at).trimEnd() };
  const myid = head?.myid ? parseSid(head.myid) : sidOfThread(thread);
  return {
    prefix,
    pod: isPod,
    stamp,
    myid,
    thread,
    message,
    headed: head !== undefined,
    certain: head?.certain === true,
  };
}

export function sidOfThread(thread: string): number | undefined {
  const id = threadId.exec(thread)?.[1];
  return id === undefined ? undefined : parseSid(id);
}

export function parseSid(digits: string): number | undefined {
  const sid = Number(digits);
  return Number.isSafeInteger(sid) ? sid : undefined;
}

interface Prefixes extends Pick<Line, "prefix" | "stamp"> {
  /** The offset after the last of them. */
  readonly at: number;
  readonly isPod: boolean;
}

/** If both ZooKeeper and a forwarder such as syslog wrote a timestamp, ZooKeeper's is used. */
function parsePrefixes(text: string): Prefixes {
  let at = 0;
  let prefix: string | undefined;
  let isPod = false;
  let stamp: Timestamp | undefined;
  for (;;) {
    const own = matchAt(date, text, at);
    if (own) {
      at += own[0].length;
      stamp = completeTimestamp(stampOf(own), stamp);
      at += matchAt(cri, text, at)?.[0].length ?? 0;
      const tag = prefix === undefined && stamp.offset !== undefined ? matchAt(syslogTag, text, at - 1) : undefined;
      if (tag) {
        at = at - 1 + tag[0].length;
        prefix = tag[1];
      }
      continue;
    }
    const short = stamp ? undefined : matchAt(monthDay, text, at);
    if (short) {
      at += short[0].length;
      stamp = monthDayStamp(short);
      continue;
    }
    const time = matchAt(timeOnly, text, at);
    if (time) {
      at += time[0].length;
      const ofDay = { local: msOfDay(...time.slice(2)), offset: undefined, yearless: "time", tickMs: 1 } as const;
      stamp = completeTimestamp({ at: time[1] as string, ...ofDay }, stamp);
      return { at, prefix, isPod, stamp };
    }
    if (prefix !== undefined) return { at, prefix, isPod, stamp };
    const forwarded = matchAt(syslog, text, at);
    const named = forwarded ?? matchContainerName(text, at);
    if (!named) return { at, prefix, isPod, stamp };
    at += named[0].length;
    if (forwarded) {
      stamp = yearlessStamp(forwarded);
      prefix = forwarded[7];
    } else {
      prefix = named[1];
      isPod = named[0].startsWith("[pod/");
    }
  }
}

function parseHeader(
  text: string,
  from: number,
): { thread: string; myid: string | undefined; message: string; certain: boolean } | undefined {
  const standard = matchAt(apacheLayout, text, from);
  if (standard) {
    return {
      myid: standard[1],
      thread: standard[2] as string,
      message: text.slice(from + standard[0].length).trimEnd(),
      certain: true,
    };
  }
  const head = matchAt(levelFirstLayout, text, from);
  if (!head) return undefined;
  let at = from + head[0].length;
  let thread = head[2];
  const before = matchAt(threadFirst, text, at);
  if (before) {
    at += before[0].length;
    thread = before[1];
  }
  const named = matchAt(classFirst, text, at);
  const message = text.slice(at + (named?.[0].length ?? 0)).trimEnd();
  const after = named ? undefined : classLast.exec(message.slice(-maxTrailingClassLength));
  return {
    myid: head[1],
    thread: after?.[2] ?? thread ?? named?.[1] ?? after?.[1] ?? "",
    message: after ? message.slice(0, -after[0].length) : message,
    certain: named !== undefined || after != null,
  };
}

function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | undefined {
  pattern.lastIndex = at;
  return pattern.exec(text) ?? undefined;
}

function stampOf(match: RegExpExecArray): Timestamp {
  const [, at, year, month, day, hour, minute, second, fraction, zone] = match;
  const days = daysFromCivil(Number(year), Number(month), Number(day));
  const local = days * dayMs + msOfDay(hour, minute, second, fraction);
  const offset = zone === undefined ? undefined : parseZoneOffset(zone);
  return { at: at as string, local, offset, yearless: undefined, tickMs: fraction === undefined ? 1000 : 1 };
}

const months = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

function yearlessStamp([, name, day, ...time]: RegExpExecArray): Timestamp {
  const [hour, minute, second] = time;
  const month = months.indexOf(name as string) + 1 || 1;
  return withoutYear(`${name} ${day} ${hour}:${minute}:${second}`, month, Number(day), time);
}

function monthDayStamp([, at, month, day, ...time]: RegExpExecArray): Timestamp {
  return withoutYear(at as string, Number(month), Number(day), time);
}

/** `time` has the hour, minute, second and fraction of a second. */
function withoutYear(at: string, month: number, day: number, time: readonly (string | undefined)[]): Timestamp {
  const local = daysFromCivil(0, month, day) * dayMs + msOfDay(...time);
  return { at, local, offset: undefined, yearless: month, tickMs: time[3] === undefined ? 1000 : 1 };
}

const composeName = /^([\w.@-]+) +$/;
const myidPrefix = " [myid:";
/** Comparing strings is faster than a regular expression. */
const commonLevels = [" - INFO  [", " - WARN  ["];
const level = / - (?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL) +\[/y;
const classAtEnd = /:[\w.$]+@[\d?]+$/y;
/** The length of a timestamp such as `2026-11-22 09:54:13,058`. */
const timeLength = 23;

/** Longer lines skip the fast path. */
const maxLineLength = 2000;
const cachedComposeName = memoize((text) => composeName.exec(text)?.[1]);

let day: { readonly date: string; readonly ms: number } | undefined;

/** A fast path for ZooKeeper's default layout. Returns undefined for any other line. */
function parseDefaultLayout(text: string): Line | undefined {
  if (text.length > maxLineLength) return undefined;
  let begin = 0;
  let prefix: string | undefined;
  if (!isTime(text, 0)) {
    const bar = text.indexOf("|");
    begin = text.charCodeAt(bar + 1) === 32 ? bar + 2 : bar + 1;
    if (bar < 0 || !isTime(text, begin)) return undefined;
    prefix = cachedComposeName(text.slice(0, bar));
    if (prefix === undefined) return undefined;
  }
  const idFrom = begin + timeLength + myidPrefix.length;
  const idTo = text.startsWith(myidPrefix, begin + timeLength) ? text.indexOf("]", idFrom) : -1;
  const id = idTo < 0 ? 0 : idAt(text, idFrom, idTo);
  if (id === undefined) return undefined;
  const from = threadOffset(text, idTo < 0 ? begin + timeLength : idTo + 1);
  if (from < 0) return undefined;
  const to = text.indexOf("] - ", from);
  if (to < 0) return undefined;
  const threadAndClass = text.slice(from, to);
  // The fast path cannot handle two bracketed fields, such as `[thread][other]`.
  if (threadAndClass.includes("][")) return undefined;
  const colon = threadAndClass.lastIndexOf(":");
  classAtEnd.lastIndex = colon;
  const thread = colon >= 0 && classAtEnd.test(threadAndClass) ? threadAndClass.slice(0, colon) : threadAndClass;
  const message = text.slice(to + 4);
  return {
    prefix,
    pod: false,
    stamp: stampAt(text, begin),
    myid: idTo > idFrom ? id : sidOfThread(thread),
    thread,
    message: message.endsWith(" ") ? message.trimEnd() : message,
    headed: true,
    certain: true,
  };
}

/** Returns 0 for empty text, and undefined unless the text is up to 15 digits. */
function idAt(text: string, from: number, to: number): number | undefined {
  if (to - from > 15) return undefined;
  let id = 0;
  for (let at = from; at < to; at++) {
    if (!isDigit(text, at)) return undefined;
    id = id * 10 + text.charCodeAt(at) - 48;
  }
  return id;
}

/** Returns the offset after the level (" - INFO ["), or -1 if there is no level. */
function threadOffset(text: string, at: number): number {
  for (const each of commonLevels) if (text.startsWith(each, at)) return at + each.length;
  level.lastIndex = at;
  return level.test(text) ? level.lastIndex : -1;
}

function isDigit(text: string, at: number): boolean {
  const code = text.charCodeAt(at);
  return code >= 48 && code <= 57;
}

function isTime(text: string, from: number): boolean {
  for (let at = 0; at < timeLength; at++) {
    const expectedCode = timestampTemplate[at] as number;
    if (expectedCode === 0 ? !isDigit(text, from + at) : text.charCodeAt(from + at) !== expectedCode) return false;
  }
  return true;
}

/** The expected character code at each position of a timestamp. 0 stands for any digit. */
const timestampTemplate = Array.from("0000-00-00 00:00:00,000", (sign) => (sign === "0" ? 0 : sign.charCodeAt(0)));

function stampAt(text: string, from: number): Line["stamp"] {
  if (day === undefined || !text.startsWith(day.date, from)) {
    const date = text.slice(from, from + 11);
    const [year, month, ofMonth] = date.split("-").map(Number) as [number, number, number];
    day = { date, ms: daysFromCivil(year, month, ofMonth) * dayMs };
  }
  const twoDigitsAt = (at: number) => text.charCodeAt(from + at) * 10 + text.charCodeAt(from + at + 1) - 528;
  const seconds = (twoDigitsAt(11) * 60 + twoDigitsAt(14)) * 60 + twoDigitsAt(17);
  const ms = day.ms + seconds * 1000 + (text.charCodeAt(from + 20) - 48) * 100 + twoDigitsAt(21);
  // Join two short slices. In V8, a slice of over 12 characters would keep the whole line in memory.
  const at = day.date + text.slice(from + 11, from + timeLength);
  return { at, local: ms, offset: undefined, yearless: undefined, tickMs: 1 };
}

function matchContainerName(text: string, at: number): ReturnType<typeof matchAt> | undefined {
  return matchAt(pod, text, at) ?? (at === 0 ? matchAt(compose, text, at) : undefined);
}
