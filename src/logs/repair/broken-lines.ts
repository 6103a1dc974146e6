/** Rejoins wrapped log lines when there are too few of them to detect the wrap width, as in a short email. */
import { mapLines } from "./map-lines.ts";

/** A log line shorter than this is assumed not to have been wrapped, because no program wraps at a smaller width. */
const minLength = 40;
/** How many leading characters are compared to recognize a line prefix such as a container name. */
const nameLength = 8;
/** The maximum number of line breaks that are removed to restore one wrapped log line. */
const maxBreaks = 4;

const exception = /^(?:Caused by: )?(?:[a-z]\w*\.)+[A-Z][\w$]*(?:Exception|Error): /;
/** Matches a line that has a layout header but ends before the message. */
const headerOnly = /\d:\d\d:\d\d.*(?:-|@\d+\]|\b(?:TRACE|DEBUG|INFO|WARN|ERROR)) *$/;
const level = /\b(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b/;
const frame = /^\s*(?:at [\w$./@-]+\(|\.\.\. \d)/;

/**
 * Parses a log line and returns its meaning as a string that can be compared with another line's. Returns undefined if
 * the message is not a known one.
 */
export type LineInterpreter = (line: string) => string | undefined;

/** Callbacks that classify a log line, used to decide whether it continues a wrapped line. */
export interface LineClassifier {
  /** Checks whether a line starts a log entry or belongs to a stack trace, and so is not a wrapped continuation. */
  readonly isOwn: (line: string) => boolean;
  readonly says: LineInterpreter;
}

/** Checks whether any line needs to be joined with the following lines to be understood. */
export function hasBrokenLines(lines: readonly string[], kinds: LineClassifier): boolean {
  // Most lines are followed by the start of another log message, so test that first: such a line was not wrapped.
  return lines.some(
    (_, at) => !kinds.isOwn(lines[at + 1] ?? "") && countContinuations(lines.slice(at, at + maxBreaks + 2), kinds) > 0,
  );
}

/** Rejoins wrapped lines at the line where the message starts. Empty lines replace the rest, to keep line numbers. */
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

/** Returns how many of the following lines continue the first one. */
function countContinuations([line = "", ...below]: readonly string[], { isOwn, says }: LineClassifier): number {
  // Take the line's first characters, such as a container name or date. Every original log line starts with them, but
  // the continuation of a wrapped line does not.
  const name = line.slice(0, nameLength);
  const end = below.findIndex((next) => !/^\S/.test(next) || next.startsWith(name) || isOwn(next));
  if (line.length < minLength || end === 0 || below.length === 0) return 0;
  const most = Math.min(end < 0 ? below.length : end, maxBreaks);
  const next = below[0] ?? "";
  // After an exception, join the lines up to its first stack frame. If no frame follows, the text may be the user's own
  // prose, so join at most one line that starts with a lower-case letter or digit.
  if (exception.test(line))
    return frame.test(below[most] ?? "") ? most : Number(/^[a-z\d]/.test(next) && !level.test(next));
  const said = says(line);
  // Do not extend a recognized message if it has no timestamp, or if the next line looks like prose or a line number.
  if (said !== undefined && (!isOwn(line) || /^(?:[A-Z]|\d+$)/.test(next))) return 0;
  for (let breaks = 1; breaks <= most; breaks++) {
    if (says(below[breaks - 1] ?? "") !== undefined && !headerOnly.test(line)) return 0;
    const more = says([line, ...below.slice(0, breaks)].join(" "));
    if (more !== undefined && more !== said) return breaks;
  }
  return 0;
}
