/** Lines that a mail program, or a page, broke between words so that none is longer than some width. */
import { mapLines } from "./map-lines.ts";

/** No program breaks lines that are shorter. */
const leastWidth = 50;
const fewest = 3;

/** Whether a line begins an entry of a log, or is one of those of an exception below it. */
export type StartsOwnLine = (line: string) => boolean;

function bare(line: string): string {
  return line.replace(/\r$/, "");
}

/** How long a line would be with the first word of the next. */
function lengthWith(line: string, next: string): number {
  return line.length + 1 + next.search(/\s|$/);
}

function firstWord(line: string): string {
  return line.slice(0, Math.max(0, line.search(/\s|$/)));
}

/** The greatest length of a line that was broken; undefined where none were: the next word never fits then. */
export function detectWrapWidth(lines: readonly string[], isOwn: StartsOwnLine): number | undefined {
  const broken = lines.flatMap((line, at) => {
    const next = lines[at + 1] ?? "";
    return line.length >= leastWidth / 2 && /^\S/.test(next) && !isOwn(next) ? [[line, next] as const] : [];
  });
  // A word that is longer than the width stays whole, on a line of its own.
  const between = broken.filter(([line]) => line.includes(" "));
  const width = Math.max(0, ...between.map(([line]) => line.length));
  // A script that is started again and again says the same each time.
  if (broken.filter(([line, next]) => firstWord(line) === firstWord(next)).length * 2 > broken.length) return undefined;
  const isText =
    between.length * 3 >= broken.length && !broken.some((both) => /[^\P{Cc}\t\x80-\x9f]/u.test(both.join("")));
  if (!isText || width < leastWidth || broken.length < Math.max(fewest, lines.length / 40)) return undefined;
  const isFull = ([line, next]: readonly [string, string]) => lengthWith(line, next) > width;
  return broken.filter(isFull).length * 20 >= broken.length * 19 ? width : undefined;
}

/** Lines that were broken so in one again, followed by as many empty lines as they had breaks: so all keep their numbers. */
export function unwrapLines(
  pieces: AsyncIterable<Uint8Array>,
  width: number,
  isOwn: StartsOwnLine,
): AsyncGenerator<Uint8Array> {
  let line: string | undefined;
  let [last, breaks] = ["", 0];
  const take = (written: string): string => {
    const next = bare(written);
    const goesOn = line !== undefined && /^\S/.test(next) && !isOwn(next) && lengthWith(last, next) > width;
    const done = goesOn || line === undefined ? "" : `${line}${"\n".repeat(breaks)}`;
    line = goesOn ? `${line} ${next}` : next;
    breaks = goesOn ? breaks + 1 : 1;
    last = next;
    return done;
  };
  return mapLines(pieces, take, () => (line === undefined ? "" : `${line}\n`));
}
