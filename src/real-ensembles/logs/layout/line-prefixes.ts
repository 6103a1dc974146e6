/** Reads the timestamps and names at the start of a log line. Docker, Kubernetes and syslog add theirs before ZooKeeper's. */

import { completeTimestamp, msOfDay, parseZoneOffset, type Timestamp } from "../time/parse-timestamp.ts";
import { dayMs, daysFromCivil } from "../time/time-zone.ts";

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

interface Prefixes {
  /** The offset after the last of them. */
  readonly end: number;
  /** Of a container, a pod or a host. */
  readonly name: string | undefined;
  readonly isPod: boolean;
  /** If both ZooKeeper and a forwarder wrote a timestamp, this is ZooKeeper's. */
  readonly stamp: Timestamp | undefined;
}

const none: Prefixes = { end: 0, name: undefined, isPod: false, stamp: undefined };

/** Each `add` function returns the prefixes with one more, or undefined if the text does not continue with its kind. */
export function parsePrefixes(text: string): Prefixes {
  let read = none;
  for (;;) {
    const more = addDate(text, read) ?? addMonthDay(text, read) ?? addName(text, read);
    if (!more) return addTimeOfDay(text, read) ?? read;
    read = more;
  }
}

function addDate(text: string, before: Prefixes): Prefixes | undefined {
  const match = matchAt(date, text, before.end);
  if (!match) return undefined;
  const stamp = completeTimestamp(stampOf(match), before.stamp);
  const afterDate = before.end + match[0].length;
  const end = afterDate + (matchAt(cri, text, afterDate)?.[0].length ?? 0);
  // The tag begins with the space that the date has taken.
  const tag = before.name === undefined && stamp.offset !== undefined ? matchAt(syslogTag, text, end - 1) : undefined;
  return tag ? { ...before, stamp, end: end - 1 + tag[0].length, name: tag[1] } : { ...before, stamp, end };
}

function addMonthDay(text: string, before: Prefixes): Prefixes | undefined {
  const match = before.stamp ? undefined : matchAt(monthDay, text, before.end);
  return match && { ...before, end: before.end + match[0].length, stamp: monthDayStamp(match) };
}

function addName(text: string, before: Prefixes): Prefixes | undefined {
  if (before.name !== undefined) return undefined;
  const { end } = before;
  const host = matchAt(syslog, text, end);
  if (host) return { ...before, end: end + host[0].length, name: host[7], stamp: yearlessStamp(host) };
  const podName = matchAt(pod, text, end);
  if (podName) return { ...before, end: end + podName[0].length, name: podName[1], isPod: true };
  const container = end === 0 ? matchAt(compose, text, 0) : undefined;
  return container && { ...before, end: container[0].length, name: container[1] };
}

function addTimeOfDay(text: string, before: Prefixes): Prefixes | undefined {
  const match = matchAt(timeOnly, text, before.end);
  if (!match) return undefined;
  const [whole, at = "", ...time] = match;
  const own = { at, local: msOfDay(...time), offset: undefined, yearless: "time", tickMs: 1 } as const;
  return { ...before, end: before.end + whole.length, stamp: completeTimestamp(own, before.stamp) };
}

/** Returns "zk1" for a docker compose line such as "zk1 | …". Undefined if there is no prefix, or the line has JSON. */
export function composePrefixOf(text: string): string | undefined {
  const name = matchAt(compose, text, 0)?.[1];
  return name === undefined || text.includes('{"') ? undefined : name;
}

export function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | undefined {
  pattern.lastIndex = at;
  return pattern.exec(text) ?? undefined;
}

function stampOf(match: RegExpExecArray): Timestamp {
  const [, written = "", year, month, day, hour, minute, second, fraction, zone] = match;
  const days = daysFromCivil(Number(year), Number(month), Number(day));
  const local = days * dayMs + msOfDay(hour, minute, second, fraction);
  const offset = zone === undefined ? undefined : parseZoneOffset(zone);
  // Join two short slices. In V8, a slice of over 12 characters would keep the whole line in memory.
  const at = written.slice(0, 11) + written.slice(11);
  return { at, local, offset, yearless: undefined, tickMs: fraction === undefined ? 1000 : 1 };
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
