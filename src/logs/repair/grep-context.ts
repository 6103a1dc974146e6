/** Handles the output of `grep -A`, `-B` or `-C`: matching lines with context, and "--" where lines are omitted. */
import { mapLines } from "./map-lines.ts";

/** Checks whether the lines are grep output with context. Events may be missing from such an excerpt. */
export function isGrepExcerpt(lines: readonly string[]): boolean {
  return lines.includes("--");
}

/** Matches grep's prefix on a context line: "zk1.log-12-", "zk1.log-" or "12-". */
const around = /^(?:(\S*?\.(?:log|out|txt)(?:\.\d+)?)-(?:(\d+)-)?|(\d+)-(?=\d{4}-\d\d-|\D))/;

/**
 * Gives context lines the same prefix as matching lines, so each log has one name. Replaces "--" with an empty line.
 */
export function normalizeGrepPrefixes(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const take = (line: string): string => {
    if (line === "--" || line === "--\r") return "\n";
    const named = line.replace(around, (_, file?: string, number?: string, alone?: string) =>
      [file, number ?? alone].flatMap((part) => (part === undefined ? [] : [`${part}:`])).join(""),
    );
    return `${named}\n`;
  };
  return mapLines(chunks, take, () => "");
}
