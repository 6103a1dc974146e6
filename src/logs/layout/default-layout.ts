import type { Line } from "../model/line.ts";
import { memoize } from "../model/memoize.ts";
import { daysFromCivil } from "../time/zone.ts";

/** What docker compose puts before a line. */
const composeName = /^([\w.@-]+) +$/;
/** What stands behind the time in the layout that ZooKeeper has without a configuration of its own, from 3.5 on. */
const idBefore = " [myid:";
/** What stands before the thread, as it is written for most lines, and any. */
const usual = [" - INFO  [", " - WARN  ["];
const level = / - (?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL) +\[/y;
const classAtEnd = /:[\w.$]+@[\d?]+$/y;
const threadId = /\[myid=(\d{1,15})\]/;
/** Of `2026-11-22 09:54:13,058`. */
const timeLength = 23;

/** Of longer lines nothing is kept. */
const longest = 2000;
const knownName = memoize((text) => composeName.exec(text)?.[1]);

/** The last day that was asked for, as it stands before a time: lines of one day stand together. */
let day = { date: "", ms: 0 };

/**
 * Takes a line of the most common layout apart, in a fraction of the time that it takes to try all layouts.
 *
 * @returns undefined for any other line
 */
export function parseDefaultLayout(text: string): Line | undefined {
  if (text.length > longest) return undefined;
  let begin = 0;
  let prefix: string | undefined = "";
  if (!isTime(text, 0)) {
    const bar = text.indexOf("|");
    begin = text.charCodeAt(bar + 1) === 32 ? bar + 2 : bar + 1;
    if (bar < 0 || !isTime(text, begin)) return undefined;
    prefix = knownName(text.slice(0, bar));
    if (prefix === undefined) return undefined;
  }
  const idFrom = begin + timeLength + idBefore.length;
  const idTo = text.startsWith(idBefore, begin + timeLength) ? text.indexOf("]", idFrom) : -1;
  const id = idTo < 0 ? 0 : idAt(text, idFrom, idTo);
  if (id === undefined) return undefined;
  const from = placeFrom(text, idTo < 0 ? begin + timeLength : idTo + 1);
  if (from < 0) return undefined;
  const to = text.indexOf("] - ", from);
  if (to < 0) return undefined;
  const place = text.slice(from, to);
  // Another thing in brackets may stand behind the thread.
  if (place.includes("][")) return undefined;
  const colon = place.lastIndexOf(":");
  classAtEnd.lastIndex = colon;
  const thread = colon >= 0 && classAtEnd.test(place) ? place.slice(0, colon) : place;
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

/** The digits there as a number; undefined where there is anything else, or more than an id has. */
function idAt(text: string, from: number, to: number): number | undefined {
  if (to - from > 15) return undefined;
  let id = 0;
  for (let at = from; at < to; at++) {
    if (!isDigit(text, at)) return undefined;
    id = id * 10 + text.charCodeAt(at) - 48;
  }
  return id;
}

/** Where the thread begins behind a level; -1 where no level stands there. */
function placeFrom(text: string, at: number): number {
  for (const each of usual) if (text.startsWith(each, at)) return at + each.length;
  level.lastIndex = at;
  return level.test(text) ? level.lastIndex : -1;
}

/** The id in the name of a thread. */
function idIn(thread: string): number | undefined {
  const myid = threadId.exec(thread)?.[1];
  return myid === undefined ? undefined : Number(myid);
}

function isDigit(text: string, at: number): boolean {
  const code = text.charCodeAt(at);
  return code >= 48 && code <= 57;
}

/** Whether a time such as `2026-11-22 09:54:13,058` stands there. */
function isTime(text: string, from: number): boolean {
  for (let at = 0; at < timeLength; at++) {
    const sign = signs[at] as number;
    if (sign === 0 ? !isDigit(text, from + at) : text.charCodeAt(from + at) !== sign) return false;
  }
  return true;
}

/** The characters of a time that are no digits. */
const signs = Array.from("0000-00-00 00:00:00,000", (sign) => (sign === "0" ? 0 : sign.charCodeAt(0)));

function stampAt(text: string, from: number): Line["stamp"] {
  if (day.date === "" || !text.startsWith(day.date, from)) {
    const date = text.slice(from, from + 11);
    const [year, month, ofMonth] = date.split("-").map(Number) as [number, number, number];
    day = { date, ms: daysFromCivil(year, month, ofMonth) * 86_400_000 };
  }
  const two = (at: number) => text.charCodeAt(from + at) * 10 + text.charCodeAt(from + at + 1) - 528;
  const seconds = (two(11) * 60 + two(14)) * 60 + two(17);
  const ms = day.ms + seconds * 1000 + (text.charCodeAt(from + 20) - 48) * 100 + two(21);
  // A part of a text that is longer than 12 characters keeps the whole text alive, and times are held for long.
  const at = day.date + text.slice(from + 11, from + timeLength);
  return { at, local: ms, offset: undefined, yearless: undefined, tickMs: 1 };
}
