/** Logs in which everything stands twice, as where two collectors, or a log and its copy, went into one stream. */
import { mapLines } from "./map-lines.ts";

/** So many pairs are no accident, though a server may log the same twice within a ms. */
const fewest = 8;

type IsBegin = (line: string) => boolean;

/** Whether each line, or each entry with the lines of its exception, is followed by itself; undefined where neither is. */
export function detectDuplication(lines: readonly string[], isBegin: IsBegin): "lines" | "entries" | undefined {
  if (arePairs(lines)) return "lines";
  const entries: string[] = [];
  for (const line of lines) {
    if (isBegin(line) || entries.length === 0) entries.push(line);
    else entries.push(`${entries.pop()}\n${line}`);
  }
  // The last one may go on.
  return arePairs(entries.slice(0, -1)) ? "entries" : undefined;
}

function arePairs(texts: readonly string[]): boolean {
  let [pairs, others] = [0, 0];
  for (let at = 0; at < texts.length; at++) {
    // One that comes more often is no copy.
    if (texts[at] === texts[at + 1] && texts[at] !== texts[at + 2]) {
      pairs++;
      at++;
    } else if (++others > 1 + pairs / 10) return false;
  }
  return pairs >= fewest;
}

/** The same with each of them once; the lines that are left out are empty, so that all keep their numbers. */
export function removeDuplicatedLines(
  pieces: AsyncIterable<Uint8Array>,
  which: "lines" | "entries",
  isBegin: IsBegin,
): AsyncGenerator<Uint8Array> {
  // The entry that may come again, and how many of its lines did.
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
  return mapLines(pieces, take, () => "");
}
