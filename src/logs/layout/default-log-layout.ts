import { memoize } from "../model/memoize.ts";
import type { Line } from "../model/parsed-line.ts";
import { daysFromCivil } from "../time/time-zone.ts";

const composeName = /^([\w.@-]+) +$/;
const myidPrefix = " [myid:";
/** Comparing strings is faster than a regular expression. */
const commonLevels = [" - INFO  [", " - WARN  ["];
const level = / - (?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL) +\[/y;
const classAtEnd = /:[\w.$]+@[\d?]+$/y;
const threadId = /\[myid=(\d{1,15})\]/;
/** The length of a timestamp such as `2026-11-22 09:54:13,058`. */
const timeLength = 23;

/** Longer lines skip the fast path. */
const maxLineLength = 2000;
const cachedComposeName = memoize((text) => composeName.exec(text)?.[1]);

let day = { date: "", ms: 0 };

/** A fast path for ZooKeeper's default layout. Returns undefined for any other line. */
export function parseDefaultLayout(text: string): Line | undefined {
  if (text.length > maxLineLength) return undefined;
  let begin = 0;
  let prefix: string | undefined = "";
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
    myid: idTo > idFrom ? id : idIn(thread),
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

function idIn(thread: string): number | undefined {
  const myid = threadId.exec(thread)?.[1];
  return myid === undefined ? undefined : Number(myid);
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
  if (day.date === "" || !text.startsWith(day.date, from)) {
    const date = text.slice(from, from + 11);
    const [year, month, ofMonth] = date.split("-").map(Number) as [number, number, number];
    day = { date, ms: daysFromCivil(year, month, ofMonth) * 86_400_000 };
  }
  const twoDigitsAt = (at: number) => text.charCodeAt(from + at) * 10 + text.charCodeAt(from + at + 1) - 528;
  const seconds = (twoDigitsAt(11) * 60 + twoDigitsAt(14)) * 60 + twoDigitsAt(17);
  const ms = day.ms + seconds * 1000 + (text.charCodeAt(from + 20) - 48) * 100 + twoDigitsAt(21);
  // Join two short slices. In V8, a slice of over 12 characters would keep the whole line in memory.
  const at = day.date + text.slice(from + 11, from + timeLength);
  return { at, local: ms, offset: undefined, yearless: undefined, tickMs: 1 };
}
