import { mapLines } from "./line-by-line.ts";

/** Matches a line that starts with a complete date, year first or year last, followed by a time. */
const completeDate = /^(\W{0,3})((?:\d{4}([-/.])\d\d\3\d\d|\d\d([-/.])\d\d\4\d{4})[ T])\d\d:\d\d:\d\d/;
const truncatedDate = /^([\d/.-]{0,9}[ T]|)\d\d:\d\d:\d\d/;
/** How many lines are searched for a complete date to copy the missing digits from. */
const maxLinesToDate = 50;

/** Finds lines that lost the start of their date in copying, as in "26-11-22". Maps each index to the missing text. */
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
