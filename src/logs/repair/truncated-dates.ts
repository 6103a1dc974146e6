/**
 * Repairs log lines that were copied without their first characters, such as "26-11-22 09:54:13". The rest of the date
 * would parse as another day.
 */
import { mapLines } from "./map-lines.ts";

/** Matches a line that starts with a complete date, year first or year last, followed by a time. */
const dated = /^(\W{0,3})((?:\d{4}([-/.])\d\d\3\d\d|\d\d([-/.])\d\d\4\d{4})[ T])\d\d:\d\d:\d\d/;
const cut = /^([\d/.-]{0,9}[ T]|)\d\d:\d\d:\d\d/;
/** How many lines below a truncated date are searched for a complete date to restore it from. */
const maxLinesToDate = 50;

/** Returns the missing start of each truncated line, by line index. */
export function findTruncatedDates(lines: readonly string[]): ReadonlyMap<number, string> {
  const missing = new Map<number, string>();
  for (const [at, line] of lines.entries()) {
    const left = cut.exec(line)?.[1];
    if (left === undefined) continue;
    const next = lines.slice(at + 1, at + maxLinesToDate).flatMap((other) => dated.exec(other) ?? []);
    const [, before = "", date = ""] = next;
    if (date !== "" && date.endsWith(left)) missing.set(at, before + date.slice(0, date.length - left.length));
  }
  return missing;
}

/** Prepends the missing characters to the lines with truncated dates. */
export function restoreTruncatedDates(
  chunks: AsyncIterable<Uint8Array>,
  missing: ReadonlyMap<number, string>,
): AsyncGenerator<Uint8Array> {
  let at = 0;
  return mapLines(
    chunks,
    (line) => `${missing.get(at++) ?? ""}${line}\n`,
    () => "",
  );
}
