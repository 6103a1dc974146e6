/** Rejoins wrapped lines if there are too few to detect the wrap width, as in a short email. */
import { mapLines } from "./map-lines.ts";

/** The minimum length at which any program wraps lines. */
const minLength = 40;
/** How many leading characters are compared to recognize a line prefix such as a container name. */
const nameLength = 8;
/** The maximum number of breaks in one line. */
const maxBreaks = 4;

const exception = /^(?:Caused by: )?(?:[a-z]\w*\.)+[A-Z][\w$]*(?:Exception|Error): /;
/** Matches a line that has a layout header but ends before the message. */
const headerOnly = /\d:\d\d:\d\d.*(?:-|@\d+\]|\b(?:TRACE|DEBUG|INFO|WARN|ERROR)) *$/;
const level = /\b(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b/;
const frame = /^\s*(?:at [\w$./@-]+\(|\.\.\. \d)/;

/** Parses a line and returns its entry serialized for comparison, or undefined if it has no entry. */
export type LineInterpreter = (line: string) => string | undefined;

/** Callbacks that classify a line before it is repaired. */
export interface LineClassifier {
  /** Checks whether a line starts a log entry or belongs to a stack trace, and so is not a wrapped continuation. */
  readonly isOwn: (line: string) => boolean;
  readonly says: LineInterpreter;
}

/** Checks whether any line needs to be joined with the following lines to be understood. */
export function hasBrokenLines(lines: readonly string[], kinds: LineClassifier): boolean {
  // Most lines are followed by the start of another entry, which rules out a break.
  return lines.some(
    (_, at) => !kinds.isOwn(lines[at + 1] ?? "") && countContinuations(lines.slice(at, at + maxBreaks + 2), kinds) > 0,
  );
}

/** Rejoins wrapped lines at the line where the message starts. Empty lines replace the rest, to keep line numbers. */
export function rejoinBrokenLines(
  pieces: AsyncIterable<Uint8Array>,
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
    held.push(bare(written));
    return held.length > maxBreaks + 1 ? first() : "";
  };
  return mapLines(pieces, take, () => {
    let rest = "";
    while (held.length > 0) rest += first();
    return rest;
  });
}

function bare(line: string): string {
  return line.replace(/\r$/, "");
}

/** Returns how many of the following lines continue the first one. */
function countContinuations([line = "", ...below]: readonly string[], { isOwn, says }: LineClassifier): number {
  // Every original line starts with the prefix, but a wrapped continuation does not.
  const name = line.slice(0, nameLength);
  const end = below.findIndex((next) => !/^\S/.test(next) || next.startsWith(name) || isOwn(next));
  if (line.length < minLength || end === 0 || below.length === 0) return 0;
  const most = Math.min(end < 0 ? below.length : end, maxBreaks);
  const next = below[0] ?? "";
  // Text between an exception and its frames is part of its message. Without frames, it may be the user's own prose.
  if (exception.test(line))
    return frame.test(below[most] ?? "") ? most : Number(/^[a-z\d]/.test(next) && !level.test(next));
  const said = says(line);
  // A recognized line without a timestamp is complete. One with a timestamp may be followed by prose or a line number.
  if (said !== undefined && (!isOwn(line) || /^(?:[A-Z]|\d+$)/.test(next))) return 0;
  for (let breaks = 1; breaks <= most; breaks++) {
    if (says(below[breaks - 1] ?? "") !== undefined && !headerOnly.test(line)) return 0;
    const more = says([line, ...below.slice(0, breaks)].join(" "));
    if (more !== undefined && more !== said) return breaks;
  }
  return 0;
}
