/** Lines that were broken here and there, as in a short mail, where too few were to show at which width. */
import { mapLines } from "./map-lines.ts";

/** No program breaks lines that are shorter. */
const leastLength = 40;
/** So much of what stands before each line, such as a container's name, tells it from others. */
const nameLength = 8;
/** Into so many more lines one is broken at most. */
const maxBreaks = 4;

const exception = /^(?:Caused by: )?(?:[a-z]\w*\.)+[A-Z][\w$]*(?:Exception|Error): /;
/** A line that ends before its message. */
const front = /\d:\d\d:\d\d.*(?:-|@\d+\]|\b(?:TRACE|DEBUG|INFO|WARN|ERROR)) *$/;
const level = /\b(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b/;
const frame = /^\s*(?:at [\w$./@-]+\(|\.\.\. \d)/;

/** What a line says as it is, written out; undefined where that is nothing. */
export type LineInterpreter = (line: string) => string | undefined;

/** What lines are, as they stand. */
export interface LineClassifier {
  /** Whether a line begins an entry of a log, or is one of those of an exception below it. */
  readonly isOwn: (line: string) => boolean;
  readonly says: LineInterpreter;
}

/** Whether a line says something with what stands below it, and does not without. */
export function hasBrokenLines(lines: readonly string[], kinds: LineClassifier): boolean {
  // Most lines are followed by the start of another entry, which rules out a break.
  return lines.some(
    (_, at) => !kinds.isOwn(lines[at + 1] ?? "") && breaksIn(lines.slice(at, at + maxBreaks + 2), kinds) > 0,
  );
}

/** Those lines in one again where the message begins, with as many empty lines as they had breaks: so all keep their numbers. */
export function rejoinBrokenLines(
  pieces: AsyncIterable<Uint8Array>,
  kinds: LineClassifier,
): AsyncGenerator<Uint8Array> {
  const held: string[] = [];
  const first = (): string => {
    const breaks = breaksIn(held, kinds);
    const empty = "\n".repeat(breaks);
    const isBelow = front.test(held[0] ?? "");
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

/** How many of the lines below the first one belong to it. */
function breaksIn([line = "", ...below]: readonly string[], { isOwn, says }: LineClassifier): number {
  // A name stands before each line that was written, and not before what was broken off.
  const name = line.slice(0, nameLength);
  const end = below.findIndex((next) => !/^\S/.test(next) || next.startsWith(name) || isOwn(next));
  if (line.length < leastLength || end === 0 || below.length === 0) return 0;
  const most = Math.min(end < 0 ? below.length : end, maxBreaks);
  const next = below[0] ?? "";
  // Whatever stands between an exception and its frames is its message; else a sentence of the writer may follow.
  if (exception.test(line))
    return frame.test(below[most] ?? "") ? most : Number(/^[a-z\d]/.test(next) && !level.test(next));
  const said = says(line);
  // Without a time, what says something stands by itself; with one, a sentence or a number of a viewer may follow it.
  if (said !== undefined && (!isOwn(line) || /^(?:[A-Z]|\d+$)/.test(next))) return 0;
  for (let breaks = 1; breaks <= most; breaks++) {
    if (says(below[breaks - 1] ?? "") !== undefined && !front.test(line)) return 0;
    const more = says([line, ...below.slice(0, breaks)].join(" "));
    if (more !== undefined && more !== said) return breaks;
  }
  return 0;
}
