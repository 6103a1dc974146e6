import { mapLines } from "./line-by-line.ts";

/** In the output of `grep -A`, `-B` or `-C`, "--" marks omitted lines. */
export function isGrepExcerpt(lines: readonly string[]): boolean {
  return lines.includes("--");
}

/** Matches grep's prefix on a context line: "zk1.log-12-", "zk1.log-" or "12-". */
const contextPrefix = /^(?:(\S*?\.(?:log|out|txt)(?:\.\d+)?)-(?:(\d+)-)?|(\d+)-(?=\d{4}-\d\d-|\D))/;

/** Turns "zk1.log-12-" (a context line) into "zk1.log:12:" (as on a matching line), and "--" into an empty line. */
export function normalizeGrepPrefixes(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const take = (line: string): string => {
    if (line === "--" || line === "--\r") return "\n";
    const named = line.replace(contextPrefix, (_, file?: string, number?: string, numberWithoutFile?: string) =>
      [file, number ?? numberWithoutFile].flatMap((part) => (part === undefined ? [] : [`${part}:`])).join(""),
    );
    return `${named}\n`;
  };
  return mapLines(chunks, take, () => "");
}
