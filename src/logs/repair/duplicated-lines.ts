/** Repairs logs in which everything appears twice, for example because two collectors wrote to one stream. */
import { mapLines } from "./map-lines.ts";

/**
 * The minimum number of repeated lines before a log counts as duplicated. A server can log the same line twice in one
 * ms, so a few prove nothing.
 */
const minPairs = 8;

type IsBegin = (line: string) => boolean;

/**
 * Detects a log in which each line ("lines"), or each message with its stack trace ("entries"), appears twice in a row.
 * Returns undefined for any other log.
 */
export function detectDuplication(lines: readonly string[], isBegin: IsBegin): "lines" | "entries" | undefined {
  if (arePairs(lines)) return "lines";
  const entries: string[] = [];
  for (const line of lines) {
    if (isBegin(line) || entries.length === 0) entries.push(line);
    else entries.push(`${entries.pop()}\n${line}`);
  }
  // Ignore the last log message, because its stack trace may be incomplete.
  return arePairs(entries.slice(0, -1)) ? "entries" : undefined;
}

function arePairs(texts: readonly string[]): boolean {
  let [pairs, others] = [0, 0];
  for (let at = 0; at < texts.length; at++) {
    // Count a line as duplicated only if it appears exactly twice. More copies mean that the server really repeated it.
    if (texts[at] === texts[at + 1] && texts[at] !== texts[at + 2]) {
      pairs++;
      at++;
    } else if (++others > 1 + pairs / 10) return false;
  }
  return pairs >= minPairs;
}

/** Replaces each duplicate line with an empty one, to keep the line numbers. */
export function removeDuplicatedLines(
  chunks: AsyncIterable<Uint8Array>,
  which: "lines" | "entries",
  isBegin: IsBegin,
): AsyncGenerator<Uint8Array> {
  // The lines of the last log message with its stack trace, and how many of them have been repeated so far.
  let entry: string[] = [];
  let again = 0;
  const take = (line: string): string => {
    const isNew = which === "lines" || isBegin(line);
    if (line === entry[again] && (again > 0 || isNew)) {
      again++;
      if (again === entry.length) [entry, again] = [[], 0];
      return "\n";
    }
    entry = isNew ? [line] : [...entry, line];
    again = 0;
    return `${line}\n`;
  };
  return mapLines(chunks, take, () => "");
}
