/**
 * Rejoins log lines that were wrapped, for example by an email program. This repair is for logs with too few wrapped
 * lines to detect the wrap width.
 */
import { mapLines } from "./transform-each-line.ts";

/** A log line shorter than this is assumed not to have been wrapped, because no program wraps at a smaller width. */
const minLength = 40;
/** How many leading characters are compared to recognize a line prefix such as a container name. */
const nameLength = 8;
/** The maximum number of line breaks that are removed to restore one wrapped log line. */
const maxBreaks = 4;

const exception = /^(?:Caused by: )?(?:[a-z]\w*\.)+[A-Z][\w$]*(?:Exception|Error): /;
/** Matches a log line that has only a header (time, level, thread) and no message. */
const headerOnly = /\d:\d\d:\d\d.*(?:-|@\d+\]|\b(?:TRACE|DEBUG|INFO|WARN|ERROR)) *$/;
const level = /\b(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b/;
const frame = /^\s*(?:at [\w$./@-]+\(|\.\.\. \d)/;

/**
 * A function that parses a log line and returns the result serialized as a string, so that two results are easy to
 * compare. It returns undefined if the line has no known message.
 */
export type LineInterpreter = (line: string) => string | undefined;

/** Callbacks that classify a log line, used to decide whether it continues a wrapped line. */
export interface LineClassifier {
  /**
   * Returns true if the line starts a new log message or is part of a stack trace. Such a line cannot be the second
   * half of a wrapped line.
   */
  readonly isOwn: (line: string) => boolean;
  readonly says: LineInterpreter;
}

/**
 * Checks whether the log has a wrapped line that can be parsed correctly only after it is joined with the lines below.
 */
export function hasBrokenLines(lines: readonly string[], kinds: LineClassifier): boolean {
  // For speed, first check whether the next line starts a new log message. If so, the current line was not wrapped,
  // which is the usual case.
  return lines.some(
    (_, at) => !kinds.isOwn(lines[at + 1] ?? "") && countContinuations(lines.slice(at, at + maxBreaks + 2), kinds) > 0,
  );
}

/**
 * Rejoins wrapped log lines. Each joined line goes where its message text started. The other parts become empty lines,
 * so that line numbers do not change.
 */
export function rejoinBrokenLines(
  chunks: AsyncIterable<Uint8Array>,
  kinds: LineClassifier,
): AsyncGenerator<Uint8Array> {
  const held: string[] = [];
  const first = (): string => {
    const breaks = countContinuations(held, kinds);
    const empty = "\n".repeat(breaks);
    const isBelow = headerOnly.test(held[0] ?? "");
    const line = `${held.splice(0, breaks + 1).join(" ")}\n`;
    return isBelow ? empty + line : line + empty;
  };
  const take = (written: string): string => {
    held.push(stripCarriageReturn(written));
    return held.length > maxBreaks + 1 ? first() : "";
  };
  return mapLines(chunks, take, () => {
    let rest = "";
    while (held.length > 0) rest += first();
    return rest;
  });
}

function stripCarriageReturn(line: string): string {
  return line.replace(/\r$/, "");
}

/** Returns how many of the lines in `below` are wrapped parts of `line` and should be joined to it. */
function countContinuations([line = "", ...below]: readonly string[], { isOwn, says }: LineClassifier): number {
  // Take the first characters of the line, such as a container name or a date. A following line that starts with the
  // same characters is a new log line, not a wrapped part of this one.
  const name = line.slice(0, nameLength);
  const end = below.findIndex((next) => !/^\S/.test(next) || next.startsWith(name) || isOwn(next));
  if (line.length < minLength || end === 0 || below.length === 0) return 0;
  const most = Math.min(end < 0 ? below.length : end, maxBreaks);
  const next = below[0] ?? "";
  // If the line is an exception, join all lines up to its first stack frame. If no stack frame follows, the next lines
  // may be the user's own comments. In that case join at most one line, which must start with a lower-case letter or a
  // digit.
  if (exception.test(line))
    return frame.test(below[most] ?? "") ? most : Number(/^[a-z\d]/.test(next) && !level.test(next));
  const said = says(line);
  // If the line already parses as a known message, join nothing to it in two cases: the line has no timestamp, or the
  // next line looks like a sentence or a line number.
  if (said !== undefined && (!isOwn(line) || /^(?:[A-Z]|\d+$)/.test(next))) return 0;
  for (let breaks = 1; breaks <= most; breaks++) {
    if (says(below[breaks - 1] ?? "") !== undefined && !headerOnly.test(line)) return 0;
    const more = says([line, ...below.slice(0, breaks)].join(" "));
    if (more !== undefined && more !== said) return breaks;
  }
  return 0;
}
