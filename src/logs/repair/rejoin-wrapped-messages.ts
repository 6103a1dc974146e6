import { mapLines } from "./line-by-line.ts";

/** A shorter line is assumed not to be wrapped. */
const minLength = 40;
/** Lines that share this many leading characters, usually a container name or a date, are separate messages. */
const nameLength = 8;
const maxBreaks = 4;

const exception = /^(?:Caused by: )?(?:[a-z]\w*\.)+[A-Z][\w$]*(?:Exception|Error): /;
/** Matches a log line that has only a header (time, level, thread) and no message. */
const headerOnly = /\d:\d\d:\d\d.*(?:-|@\d+\]|\b(?:TRACE|DEBUG|INFO|WARN|ERROR)) *$/;
const level = /\b(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b/;
const frame = /^\s*(?:at [\w$./@-]+\(|\.\.\. \d)/;

/** Lines that mean the same give equal strings. An unknown message gives undefined. */
export type LineInterpreter = (line: string) => string | undefined;

export interface LineClassifier {
  /** True if the line starts a log message or is part of a stack trace, so it does not continue a wrapped line. */
  readonly startsOwnLine: (line: string) => boolean;
  readonly meaningOf: LineInterpreter;
}

export function hasBrokenLines(lines: readonly string[], classifier: LineClassifier): boolean {
  return lines.some(
    (_, at) =>
      !classifier.startsOwnLine(lines[at + 1] ?? "") &&
      countContinuations(lines.slice(at, at + maxBreaks + 2), classifier) > 0,
  );
}

/**
 * A short excerpt does not show its wrap width. So this tries joining lines, and keeps the result if it is a known
 * message.
 */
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
  const name = line.slice(0, nameLength);
  const end = below.findIndex((next) => !/^\S/.test(next) || next.startsWith(name) || startsOwnLine(next));
  if (line.length < minLength || end === 0 || below.length === 0) return 0;
  const maxJoined = Math.min(end < 0 ? below.length : end, maxBreaks);
  const next = below[0] ?? "";
  // An exception's text can span several lines. Unless a frame shows where it ends, join at most one.
  if (exception.test(line))
    return frame.test(below[maxJoined] ?? "") ? maxJoined : Number(/^[a-z\d]/.test(next) && !level.test(next));
  const meaning = meaningOf(line);
  // A known message is probably complete, unless the next line looks like its rest.
  if (meaning !== undefined && (!startsOwnLine(line) || /^(?:[A-Z]|\d+$)/.test(next))) return 0;
  for (let breaks = 1; breaks <= maxJoined; breaks++) {
    if (meaningOf(below[breaks - 1] ?? "") !== undefined && !headerOnly.test(line)) return 0;
    const joinedMeaning = meaningOf([line, ...below.slice(0, breaks)].join(" "));
    if (joinedMeaning !== undefined && joinedMeaning !== meaning) return breaks;
  }
  return 0;
}
