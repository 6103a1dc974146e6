/** Repairs log lines that lost the start of their date when they were copied: "26-11-22" becomes "2026-11-22". */
import { mapLines } from "./line-by-line.ts";

/** Matches a line that starts with a complete date, year first or year last, followed by a time. */
const completeDate = /^(\W{0,3})((?:\d{4}([-/.])\d\d\3\d\d|\d\d([-/.])\d\d\4\d{4})[ T])\d\d:\d\d:\d\d/;
const truncatedDate = /^([\d/.-]{0,9}[ T]|)\d\d:\d\d:\d\d/;
/**
 * If a log line has lost the start of its date, the missing digits are copied from the next line with a full date. This
 * limits how many lines are searched for one.
 */
const maxLinesToDate = 50;

/** Finds lines that have lost the start of their date. Maps each such line's index to the missing characters. */
export function findTruncatedDates(lines: readonly string[]): ReadonlyMap<number, string> {
  const missing = new Map<number, string>();
  for (const [at, line] of lines.entries()) {
    const remainingDate = truncatedDate.exec(line)?.[1];
    if (remainingDate === undefined) continue;
    const next = lines.slice(at + 1, at + maxLinesToDate).flatMap((other) => completeDate.exec(other) ?? []);
    const [, before = "", date = ""] = next;
    if (date !== "" && date.endsWith(remainingDate))
      missing.set(at, before + date.slice(0, date.length - remainingDate.length));
  }
  return missing;
}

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
