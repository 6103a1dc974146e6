/**
 * Repairs log messages that were wrapped onto several lines, without knowing the wrap width. A short excerpt has too
 * few lines to show that width. So this module tries joining lines, and keeps the result if it is a known message.
 */
import { mapLines } from "./line-by-line.ts";

/** A log line with fewer characters than this is assumed not to be wrapped. */
const minLength = 40;
/**
 * If two log lines share this many leading characters, they are separate messages and are not joined. The shared text
 * is usually a container name or a date.
 */
const nameLength = 8;
/** The maximum number of line breaks that are removed to restore one wrapped log line. */
const maxBreaks = 4;

const exception = /^(?:Caused by: )?(?:[a-z]\w*\.)+[A-Z][\w$]*(?:Exception|Error): /;
/** Matches a log line that has only a header (time, level, thread) and no message. */
const headerOnly = /\d:\d\d:\d\d.*(?:-|@\d+\]|\b(?:TRACE|DEBUG|INFO|WARN|ERROR)) *$/;
const level = /\b(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b/;
const frame = /^\s*(?:at [\w$./@-]+\(|\.\.\. \d)/;

/**
 * Parses a log line and returns its meaning as a string. Two lines that mean the same give equal strings. Returns
 * undefined if the message is not recognized.
 */
export type LineInterpreter = (line: string) => string | undefined;

/** Functions that classify log lines, used to detect a line that continues a wrapped log message. */
export interface LineClassifier {
  /** True if the line starts a log message or is part of a stack trace, so it does not continue a wrapped line. */
  readonly startsOwnLine: (line: string) => boolean;
  readonly meaningOf: LineInterpreter;
}

/** Checks whether any log line needs to be joined with the lines below it. */
export function hasBrokenLines(lines: readonly string[], classifier: LineClassifier): boolean {
  // Run the cheap check first, because most lines are not wrapped.
  return lines.some(
    (_, at) =>
      !classifier.startsOwnLine(lines[at + 1] ?? "") &&
      countContinuations(lines.slice(at, at + maxBreaks + 2), classifier) > 0,
  );
}

/** Rejoins wrapped log lines, and adds empty lines so that the line numbers do not change. */
export function rejoinBrokenLines(
  chunks: AsyncIterable<Uint8Array>,
  classifier: LineClassifier,
): AsyncGenerator<Uint8Array> {
  const held: string[] = [];
  const first = (): string => {
    const breaks = countContinuations(held, classifier);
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

/** Returns how many of the lines in `below` continue the wrapped `line`. */
function countContinuations(
  [line = "", ...below]: readonly string[],
  { startsOwnLine, meaningOf }: LineClassifier,
): number {
  // Take the first characters of the line, usually a container name or a date. A later line that starts the same way is
  // a new log message.
  const name = line.slice(0, nameLength);
  const end = below.findIndex((next) => !/^\S/.test(next) || next.startsWith(name) || startsOwnLine(next));
  if (line.length < minLength || end === 0 || below.length === 0) return 0;
  const maxJoined = Math.min(end < 0 ? below.length : end, maxBreaks);
  const next = below[0] ?? "";
  // The text of an exception can span several lines. If a stack frame follows, join all lines before that frame.
  // Otherwise it is unclear where the text ends, so join at most one line.
  if (exception.test(line))
    return frame.test(below[maxJoined] ?? "") ? maxJoined : Number(/^[a-z\d]/.test(next) && !level.test(next));
  const meaning = meaningOf(line);
  // A line that already parses as a known message is probably complete. Do not append the next line unless it looks
  // like the rest of this message.
  if (meaning !== undefined && (!startsOwnLine(line) || /^(?:[A-Z]|\d+$)/.test(next))) return 0;
  for (let breaks = 1; breaks <= maxJoined; breaks++) {
    if (meaningOf(below[breaks - 1] ?? "") !== undefined && !headerOnly.test(line)) return 0;
    const joinedMeaning = meaningOf([line, ...below.slice(0, breaks)].join(" "));
    if (joinedMeaning !== undefined && joinedMeaning !== meaning) return breaks;
  }
  return 0;
}
