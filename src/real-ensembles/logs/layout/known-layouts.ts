/** Splits a log line into its prefixes, its header and its message, as in `zk1 | TIME [myid:1] - INFO  [thread] - message`. */

import { translateOsMessages } from "../os-messages.ts";
import type { Timestamp } from "../time/parse-timestamp.ts";
import { matchAt, parsePrefixes } from "./line-prefixes.ts";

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

/** This runs for every line, and a loop is faster than a regular expression. */
function isPrintableAscii(text: string): boolean {
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code < 0x20 || code > 0x7e) return false;
  }
  return true;
}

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
  const { end, name, isPod, stamp } = parsePrefixes(text);
  const header = stamp && (parseApacheHeader(text, end) ?? parseLevelFirstHeader(text, end));
  const thread = header?.thread ?? "";
  return {
    prefix: name,
    pod: isPod,
    stamp,
    myid: header?.myid ? parseSid(header.myid) : sidOfThread(thread),
    thread,
    message: header?.message ?? text.slice(end).trimEnd(),
    headed: header !== undefined,
    certain: header?.certain === true,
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

interface Header extends Pick<Line, "thread" | "message" | "certain"> {
  readonly myid: string | undefined;
}

function parseApacheHeader(text: string, from: number): Header | undefined {
  const match = matchAt(apacheLayout, text, from);
  if (!match) return undefined;
  const [header, myid, thread = ""] = match;
  return { myid, thread, message: text.slice(from + header.length).trimEnd(), certain: true };
}

/** Reads `[thread] LEVEL [thread] Class - message (Class) [thread]`. Only the level and the message are required. */
function parseLevelFirstHeader(text: string, from: number): Header | undefined {
  const match = matchAt(levelFirstLayout, text, from);
  if (!match) return undefined;
  const [upToLevel, myid, threadBeforeLevel] = match;
  const afterLevel = text.slice(from + upToLevel.length);
  const [bracketed = "", threadAfterLevel] = matchAt(threadFirst, afterLevel, 0) ?? [];
  const { message, className, threadAtEnd } = splitOffClass(afterLevel.slice(bracketed.length));
  const thread = threadAtEnd ?? threadAfterLevel ?? threadBeforeLevel ?? className ?? "";
  // Without a class, nothing shows where the header ends.
  return { myid, thread, message, certain: className !== undefined };
}

function splitOffClass(text: string): { message: string; className?: string; threadAtEnd?: string | undefined } {
  const leading = matchAt(classFirst, text, 0);
  if (leading) {
    const [whole, className = ""] = leading;
    return { message: text.slice(whole.length).trimEnd(), className };
  }
  const message = text.trimEnd();
  const trailing = classLast.exec(message.slice(-maxTrailingClassLength));
  if (!trailing) return { message };
  const [whole, className = "", threadAtEnd] = trailing;
  return { message: message.slice(0, -whole.length), className, threadAtEnd };
}
