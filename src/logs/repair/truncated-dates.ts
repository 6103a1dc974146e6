/** Lines of which somebody did not copy the first characters: what is left of the date makes a time of another day. */
import { mapLines } from "./map-lines.ts";

/** What stands before the time of day, with the date at its end: in ISO form, or its parts in another order. */
const dated = /^(\W{0,3})((?:\d{4}([-/.])\d\d\3\d\d|\d\d([-/.])\d\d\4\d{4})[ T])\d\d:\d\d:\d\d/;
const cut = /^([\d/.-]{0,9}[ T]|)\d\d:\d\d:\d\d/;
/** So far below stands the next line that has its date. */
const mostBetween = 50;

/** What is missing before lines, by their places. */
export function findTruncatedDates(lines: readonly string[]): ReadonlyMap<number, string> {
  const missing = new Map<number, string>();
  for (const [at, line] of lines.entries()) {
    const left = cut.exec(line)?.[1];
    if (left === undefined) continue;
    const next = lines.slice(at + 1, at + mostBetween).flatMap((other) => dated.exec(other) ?? []);
    const [, before = "", date = ""] = next;
    if (date !== "" && date.endsWith(left)) missing.set(at, before + date.slice(0, date.length - left.length));
  }
  return missing;
}

/** The same with their dates whole. */
export function restoreTruncatedDates(
  pieces: AsyncIterable<Uint8Array>,
  missing: ReadonlyMap<number, string>,
): AsyncGenerator<Uint8Array> {
  let at = 0;
  return mapLines(
    pieces,
    (line) => `${missing.get(at++) ?? ""}${line}\n`,
    () => "",
  );
}
