import { mapLines } from "./line-by-line.ts";

const minWidth = 50;
const minWrappedLines = 3;

export type StartsOwnLine = (line: string) => boolean;

function stripCarriageReturn(line: string): string {
  return line.replace(/\r$/, "");
}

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
  let line: string | undefined;
  let [last, breaks] = ["", 0];
  const take = (written: string): string => {
    const next = stripCarriageReturn(written);
    const isContinuation =
      line !== undefined && /^\S/.test(next) && !startsOwnLine(next) && lengthWithNextWord(last, next) > width;
    const done = isContinuation || line === undefined ? "" : `${line}${"\n".repeat(breaks)}`;
    line = isContinuation ? `${line} ${next}` : next;
    breaks = isContinuation ? breaks + 1 : 1;
    last = next;
    return done;
  };
  return mapLines(chunks, take, () => (line === undefined ? "" : `${line}\n`));
}
