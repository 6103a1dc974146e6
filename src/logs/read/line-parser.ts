import { type JsonLine, parseJsonLine } from "../layout/json-line.ts";
import { composePrefixOf, parseLine, parseSid, sanitizeLine, sidOfThread } from "../layout/layouts.ts";
import { findException, MessageFinder } from "../layout/unknown-layout.ts";
import type { Line } from "../model/line.ts";
import type { Entry, Pattern } from "../model/record.ts";
import { translateGlibcMessages } from "../os-messages/glibc.ts";
import { maxLookaheadLines } from "../scan/line-scanner.ts";
import { completeTimestamp } from "../time/timestamp.ts";

/** What one line says. */
export interface ParsedLine {
  readonly line: Line;
  /** Undefined where it says nothing that a pattern knows. */
  readonly entry: Entry | undefined;
  /** The exception that the line itself has in it. */
  readonly cause: string | undefined;
  /** Whether its layout is not known, and the message was found by its text. */
  readonly isGuessed: boolean;
  /** The lines below it that the same object of JSON has; undefined where they are lines of the log. */
  readonly below: LineLookahead | undefined;
}

/** No line of a server is shorter. */
const shortest = 40;

/** An exception behind a line end that was written out. */
const writtenEnds =
  /(?:#012|\\n)(?:#011|\\t|\s*)(?:at |Caused by: |(?:[a-z]\w*\.)+(?:[A-Z][\w$]*)?(?:Exception|Error)\b)/;

/** An exception with its frames behind a message, where line ends became blanks. */
const inline = /(?:Exception|Error)\b.* at [\w$./@-]+\([\w$.]+(?::\d+)?\)/;

/** The line so many lines further on, from 1; undefined where there is none. */
export type LineLookahead = (count: number) => string | undefined;

const exception = /^(?:Caused by: )?((?:[a-z_][\w$]*\.)+(?:[A-Z][\w$]*)?(?:Exception|Error)(: .*)?)$/;
const frame = /^\s*(?:at |\.\.\. )|[\s|>](?:at [\w$./@-]+\(|\.\.\. \d+ )/;

/** A line of an exception with nothing before it. */
const bare =
  /^\s*(?:at [\w$./@-]+\(|\.{3} \d+ |(?:Caused by: |Suppressed: )?(?:[a-z_]\w*\.)+(?:[A-Z][\w$]*)?(?:Exception|Error)\b)/;

/** Where another line begins whose line break was lost: a time with a level, an id or a thread behind it. */
const glued =
  /(?<=[^\s[]\s*)(?=\[?\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:[.,]\d{3})?\]? *(?:\[|- *[A-Z]{4,5}\b|(?:INFO|WARN|ERROR|DEBUG)\b))/g;
const level = /\b(?:INFO|WARN|ERROR|DEBUG|TRACE|FATAL)\b/;

/** So many exceptions are remembered, and none that is longer. */
const maxSaid = 1000;
const longestSaid = 1000;

/** Whether a text is a line of an exception, which has no layout, whatever is put before it. */
export function isStackTraceLine(text: string): boolean {
  return bare.test(text) || bare.test(parseLine(text).message);
}

/** Takes lines apart: by their layout where it is known, else by the text of the message. */
export class LineReader {
  readonly #patterns: readonly Pattern[];
  readonly #messages: MessageFinder;
  /** By the line below a message: whose it is, and the exception that it names. */
  readonly #thrown = new Map<string, { readonly prefix: string; readonly cause: string }>();

  /** @param idWords texts with an id that no pattern knows */
  constructor(patterns: readonly Pattern[], idWords: readonly string[]) {
    this.#patterns = patterns;
    this.#messages = new MessageFinder(patterns, idWords);
  }

  /** What a text says by itself, written out; undefined where that is nothing. */
  says(text: string): string | undefined {
    const { entry } = this.read(text);
    return entry && written(entry);
  }

  /** The lines in a text: one, unless line breaks were lost, as forms and issue trackers do it. */
  linesIn(text: string): readonly string[] {
    // The beginning of a line, its date as a rule, stands in it once.
    if (text.indexOf(text.slice(0, 8), shortest) < 0) return [text];
    const starts = [0];
    for (const { index } of text.matchAll(glued)) {
      // What says nothing before it is of who forwarded the line.
      const before = text.slice(starts.at(-1), index);
      if (level.test(before) && this.#messages.knows(before)) starts.push(index);
    }
    return starts.map((start, at) => text.slice(start, starts[at + 1]));
  }

  /**
   * @param text fit for a terminal
   * @param patterns those that can know the line, if not all
   */
  read(text: string, patterns = this.#patterns): ParsedLine {
    const json = text.includes('{"') ? parseJsonLine(text) : undefined;
    if (!json) return this.#readWithEnds(text, patterns);
    const { line, ...read } = this.#read(sanitizeLine(json.text), this.#patterns);
    const { below } = json;
    // Docker writes each line of an exception as an object of its own.
    // A field that is nothing but the message is where it is known to be.
    const isGuessed = read.isGuessed && line.stamp !== undefined;
    return {
      ...read,
      isGuessed,
      line: within(json, line),
      ...(below.length > 0 && { below: (count) => below[count - 1] }),
    };
  }

  /** A line in which line ends are written out, as rsyslog does it, has its exception in it. */
  #readWithEnds(text: string, patterns: readonly Pattern[]): ParsedLine {
    const [first = text, ...below] = hasWrittenEnds(text) ? text.split(/#012|\\r?\\n|\\n/) : [text];
    if (below.length === 0) return this.#read(text, patterns);
    const lines = below.map((line) => line.replace(/#011|\\t/g, " "));
    return { ...this.#read(first, patterns), below: (count) => lines[count - 1] };
  }

  #read(text: string, patterns: readonly Pattern[]): ParsedLine {
    const line = parseLine(text);
    const entry = parsed(line, patterns);
    const cause =
      entry && line.message.includes(" at ") && inline.test(line.message) ? findException(line.message) : undefined;
    const known = { line, entry, cause, isGuessed: false, below: undefined };
    // Failures are known by a part of their message, which an unknown layout may hide in something longer.
    if (entry && (line.certain || entry.kind !== "failure")) return known;
    if (line.certain) {
      const found = this.#messages.find(line.message, patterns, line.thread);
      if (!found?.entry) return known;
      return { ...known, ...found, line: { ...line, message: found.line.message } };
    }
    const found = this.#messages.find(text, patterns);
    if (!found) return known;
    const hasFront = found.line.headed || found.line.stamp !== undefined || found.line.prefix !== "";
    if (entry && !(found.entry && hasFront)) return known;
    const { prefix, pod } = line.prefix === "" ? found.line : line;
    return { ...known, ...found, line: { ...found.line, prefix, pod }, isGuessed: true };
  }

  /** Whether a line without its end may be half of one: it says nothing, or something else if its last number goes on. */
  isHalf(line: Line, entry: Entry | undefined): boolean {
    if (!entry) return true;
    // That a process ends is right, whatever its code.
    if (entry.kind === "exit") return false;
    const longer = parsed({ ...line, message: `${line.message}1` }, this.#patterns);
    return longer !== undefined && written(longer) !== written(entry);
  }

  /**
   * The exception below a line; of one without a message the one that caused it. Other servers' lines may be between.
   *
   * @param prefix of the line, which those of its exception have as well
   * @param isGuessed as of the line
   */
  causeBelow(prefix: string, isGuessed: boolean, below: LineLookahead): string | undefined {
    let first: string | undefined;
    for (let count = 1; count <= maxLookaheadLines; count++) {
      const text = below(count);
      if (text === undefined) return first;
      if (first !== undefined && text.includes("\tat ") && !/Exception|Error/.test(text)) continue;
      const known = isGuessed ? undefined : this.#thrown.get(text);
      if (known?.prefix === prefix) return known.cause;
      // Where a line was broken, and is whole again; some viewers put a mark into lines of their own.
      // Others number the lines, each number on a line of its own.
      if (/^\W*(?:\w|\d+)?\W*$/.test(text)) continue;
      // Most lines are other servers', or no exception, and to take each apart takes time.
      const name = isGuessed ? undefined : composePrefixOf(text);
      if (name !== undefined && name !== prefix) continue;
      const isThrown = first !== undefined || /Exception|Error/.test(text);
      if (!isThrown && (prefix === "" || name !== undefined)) return undefined;
      const message = this.#messageOf(sanitizeLine(text), prefix, isGuessed);
      if (message === undefined) continue;
      const match = exception.exec(message);
      if (match?.[2]) {
        const cause = translateGlibcMessages(match[1] as string);
        if (this.#thrown.size === maxSaid) this.#thrown.clear();
        if (!isGuessed && text.length <= longestSaid) this.#thrown.set(text, { prefix, cause });
        return cause;
      }
      if (!match && !frame.test(message)) return first;
      if (!match && first === undefined) return undefined;
      first ??= match?.[1];
    }
    return first;
  }

  /** What a line below another says; undefined where another server wrote it. */
  #messageOf(text: string, prefix: string, isGuessed: boolean): string | undefined {
    const json = text.includes('{"') ? parseJsonLine(text) : undefined;
    if (json) return json.name === prefix ? parseLine(sanitizeLine(json.text)).message : undefined;
    // Whoever puts a name before each line leaves none bare: it stands in the layout then.
    if (bare.test(text)) return text.trim();
    if (isGuessed) return isOf(prefix, text) ? (findException(text) ?? text) : undefined;
    const line = parseLine(text);
    return line.prefix === prefix ? line.message : undefined;
  }
}

/** What a line says by the first of the patterns that knows it. */
function parsed({ message, thread }: Line, patterns: readonly Pattern[]): Entry | undefined {
  for (const pattern of patterns) {
    const entry = pattern.parse(message, thread);
    if (entry) return entry;
  }
  return undefined;
}

function hasWrittenEnds(text: string): boolean {
  return (text.includes("\\n") || text.includes("#012")) && writtenEnds.test(text);
}

/** Whether a line has that name, or the first word of it, before it. */
function isOf(name: string, text: string): boolean {
  const [first = ""] = name.split(" ");
  const at = text.indexOf(first);
  return (at >= 0 && !/[\w]/.test(text[at + first.length] ?? "")) || first === "";
}

/** The line that an object has in it, with what else the object tells. */
function within(json: JsonLine, line: Line): Line {
  const stamp = line.stamp ? completeTimestamp(line.stamp, json.stamp) : json.stamp;
  const myid = line.myid ?? (json.myid ? parseSid(json.myid) : sidOfThread(json.thread));
  return {
    ...line,
    ...(line.prefix === "" && { prefix: json.name, pod: json.pod }),
    stamp,
    myid,
    thread: line.thread || json.thread,
    headed: line.headed || stamp !== undefined,
  };
}

function written(entry: Entry): string {
  return JSON.stringify(entry, (_, value: unknown) => (typeof value === "bigint" ? String(value) : value));
}
