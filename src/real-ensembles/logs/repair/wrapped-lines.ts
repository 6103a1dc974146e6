import { frameLine } from "../layout/stack-traces.ts";
import { mapLines, stripCarriageReturn } from "./chunks.ts";

const minWidth = 50;
const minWrappedLines = 3;

type StartsOwnLine = (line: string) => boolean;

function lengthWithNextWord(line: string, next: string): number {
  return line.length + 1 + next.search(/\s|$/);
}

function firstWord(line: string): string {
  return line.slice(0, Math.max(0, line.search(/\s|$/)));
}

/** In a word-wrapped log, lines break exactly where the next word would not fit. Undefined for any other log. */
export function detectWrapWidth(lines: readonly string[], startsOwnLine: StartsOwnLine): number | undefined {
  const broken = lines.flatMap((line, at) => {
    const next = lines[at + 1] ?? "";
    return line.length >= minWidth / 2 && /^\S/.test(next) && !startsOwnLine(next) ? [[line, next] as const] : [];
  });
  // A single word is never split, so it can be longer than the width.
  const multiWordLines = broken.filter(([line]) => line.includes(" "));
  const width = Math.max(0, ...multiWordLines.map(([line]) => line.length));
  // Separate messages often begin alike, for example with the date, but the pieces of a wrapped line rarely do.
  if (broken.filter(([line, next]) => firstWord(line) === firstWord(next)).length * 2 > broken.length) return undefined;
  const isText =
    multiWordLines.length * 3 >= broken.length && !broken.some((both) => /[^\P{Cc}\t\x80-\x9f]/u.test(both.join("")));
  if (!isText || width < minWidth || broken.length < Math.max(minWrappedLines, lines.length / 40)) return undefined;
  const isFull = ([line, next]: readonly [string, string]) => lengthWithNextWord(line, next) > width;
  return broken.filter(isFull).length * 20 >= broken.length * 19 ? width : undefined;
}

export function unwrapLines(
  chunks: AsyncIterable<Uint8Array>,
  width: number,
  startsOwnLine: StartsOwnLine,
): AsyncGenerator<Uint8Array> {
  const continues = (last: string, next: string) =>
    /^\S/.test(next) && !startsOwnLine(next) && lengthWithNextWord(last, next) > width;
  return joinContinuations(chunks, continues, " ");
}

/** A terminal also breaks lines in the middle of a word. */
export function unwrapAtWidth(
  chunks: AsyncIterable<Uint8Array>,
  width: number,
  startsOwnLine: StartsOwnLine,
): AsyncGenerator<Uint8Array> {
  return joinContinuations(chunks, (last, next) => last.length === width && !startsOwnLine(next), "");
}

function joinContinuations(
  chunks: AsyncIterable<Uint8Array>,
  continues: (last: string, next: string) => boolean,
  separator: string,
): AsyncGenerator<Uint8Array> {
  const pieces: string[] = [];
  const take = (written: string): string => {
    const next = stripCarriageReturn(written);
    const last = pieces.at(-1);
    const done = last === undefined || continues(last, next) ? [] : pieces.splice(0);
    pieces.push(next);
    return done.join(separator) + "\n".repeat(done.length);
  };
  return mapLines(
    chunks,
    take,
    (hasFinalBreak) => pieces.join(separator) + "\n".repeat(hasFinalBreak ? pieces.length : 0),
  );
}

const quote = "(?:> ?)*";
const stamp = "\\[?\\d{4}-\\d\\d-\\d\\d[ T]\\d\\d:\\d\\d:\\d\\d[.,\\d]*\\]?";
/** All or part of a header (time, id, level, thread), and no message. */
const partialHeader = new RegExp(
  `^${quote} *${stamp}(?: +-?(?: *\\[myid:\\d*\\])?(?: *-)?(?: *[A-Z]{4,5})?(?: *\\[\\S+\\])?)? *-? *\\r?$`,
);
const continuation = new RegExp(`^${quote} *(?!${stamp})(?:- |\\[\\S+\\] +- |[A-Z]{4,5} +\\[)`);

export function hasFoldedHeaders(lines: readonly string[]): boolean {
  return lines.some((line, at) => continuation.test(lines[at + 1] ?? "") && partialHeader.test(line));
}

/** Rejoins lines that an email program wrapped inside the header. */
export function unfoldHeaders(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let above: string | undefined;
  const take = (line: string): string => {
    let before = "";
    let whole = line;
    if (above !== undefined && continuation.test(line)) {
      before = "\n";
      whole = `${above.trimEnd()} ${line.replace(new RegExp(`^${quote} *`), "")}`;
    } else if (above !== undefined) before = `${above}\n`;
    const isHeaderOnly = partialHeader.test(whole);
    above = isHeaderOnly ? whole : undefined;
    return before + (isHeaderOnly ? "" : `${whole}\n`);
  };
  return mapLines(chunks, take, () => above ?? "");
}

/** A shorter line is assumed not to be wrapped. */
const minLength = 40;
/** Lines that share this many leading characters, usually a container name or a date, are separate messages. */
const nameLength = 8;
const maxBreaks = 4;

const exception = /^(?:Caused by: )?(?:[a-z]\w*\.)+[A-Z][\w$]*(?:Exception|Error): /;
/** Matches a log line that has only a header (time, level, thread) and no message. */
const headerOnly = /\d:\d\d:\d\d.*(?:-|@\d+\]|\b(?:TRACE|DEBUG|INFO|WARN|ERROR)) *$/;
const level = /\b(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b/;

/** Lines that mean the same give equal strings. An unknown message gives undefined. */
export type LineInterpreter = (line: string) => string | undefined;

export interface LineClassifier {
  /** True if the line starts a log message or is part of a stack trace, so it does not continue a wrapped line. */
  readonly startsOwnLine: (line: string) => boolean;
  readonly meaningOf: LineInterpreter;
  readonly isNumbered: boolean;
}

const lineNumber = /^[1-9]\d*$/;

/** Text copied from a web page can have its line numbers on lines of their own. */
export function hasLineNumbers(lines: readonly string[]): boolean {
  return lines.filter((line) => lineNumber.test(line)).length > 1;
}

export function hasBrokenLines(lines: readonly string[], classifier: LineClassifier): boolean {
  return lines.some(
    (line, at) =>
      !classifier.startsOwnLine(lines[at + 1] ?? "") &&
      (countContinuations(lines.slice(at, at + maxBreaks + 2), classifier) > 0 ||
        endsInCutNumber(line, lines[at + 1], classifier)),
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
    const joined = held.splice(0, breaks + 1).join(" ");
    const line = `${endsInCutNumber(joined, held[0], classifier) ? joined.replace(lastNumber, "…") : joined}\n`;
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

const lastNumber = /\b(?:0x[\da-f]+|\d+)$/;

/** Such a number is unknown: `next` may be its rest, or unrelated text. */
function endsInCutNumber(line: string, next: string | undefined, { meaningOf, isNumbered }: LineClassifier): boolean {
  if (next === undefined || !/^x?[\da-f]+(?: ms)?$/.test(next) || !lastNumber.test(line)) return false;
  if (isNumbered && lineNumber.test(next)) return false;
  const alone = meaningOf(line);
  const joined = meaningOf(line + next);
  return alone !== undefined && joined !== undefined && alone !== joined;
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
    return frameLine.test(below[maxJoined] ?? "") ? maxJoined : Number(/^[a-z\d]/.test(next) && !level.test(next));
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
