/** What `grep -A`, `-B` or `-C` print: lines of a log with others around them, and "--" where some were left out. */
import { mapLines } from "./map-lines.ts";

/** Whether lines are such an excerpt, so that what is not in it may have happened all the same. */
export function isGrepExcerpt(lines: readonly string[]): boolean {
  return lines.includes("--");
}

/** Before lines that only stand around others: "zk1.log-12-", "zk1.log-", "12-". */
const around = /^(?:(\S*?\.(?:log|out|txt)(?:\.\d+)?)-(?:(\d+)-)?|(\d+)-(?=\d{4}-\d\d-|\D))/;

/** The same with one name for each log: those around others stand behind the name as those do. Empty lines take the place of "--". */
export function normalizeGrepPrefixes(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const take = (line: string): string => {
    if (line === "--" || line === "--\r") return "\n";
    const named = line.replace(around, (_, file?: string, number?: string, alone?: string) =>
      [file, number ?? alone].flatMap((part) => (part === undefined ? [] : [`${part}:`])).join(""),
    );
    return `${named}\n`;
  };
  return mapLines(pieces, take, () => "");
}
