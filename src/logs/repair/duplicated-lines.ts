import { mapLines } from "./line-by-line.ts";

/** A few repeated lines are normal, because a server can log the same text twice in one ms. */
const minPairs = 8;

type StartsEntry = (line: string) => boolean;

/** Two collectors that write to one file double everything: each line, or each entry with its stack trace. */
export function detectDuplication(lines: readonly string[], startsEntry: StartsEntry): "lines" | "entries" | undefined {
  if (arePairs(lines)) return "lines";
  const entries: string[] = [];
  for (const line of lines) {
    if (startsEntry(line) || entries.length === 0) entries.push(line);
    else entries.push(`${entries.pop()}\n${line}`);
  }
  // Leave out the last entry, because `lines` may end in the middle of its stack trace.
  return arePairs(entries.slice(0, -1)) ? "entries" : undefined;
}

function arePairs(texts: readonly string[]): boolean {
  let [pairs, others] = [0, 0];
  for (let at = 0; at < texts.length; at++) {
    // Three or more copies probably come from the server itself.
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
  startsEntry: StartsEntry,
): AsyncGenerator<Uint8Array> {
  // The lines of the first copy.
  let entry: string[] = [];
  let repeatedCount = 0;
  const take = (line: string): string => {
    const isNew = which === "lines" || startsEntry(line);
    if (line === entry[repeatedCount] && (repeatedCount > 0 || isNew)) {
      repeatedCount++;
      if (repeatedCount === entry.length) [entry, repeatedCount] = [[], 0];
      return "\n";
    }
    entry = isNew ? [line] : [...entry, line];
    repeatedCount = 0;
    return `${line}\n`;
  };
  return mapLines(chunks, take, () => "");
}
