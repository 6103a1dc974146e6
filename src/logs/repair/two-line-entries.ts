import { mapLines } from "./line-by-line.ts";

const minSplitEntries = 3;

/** Whether each header (time, level, thread) has its own line, with the message on the next line. */
export function hasSplitHeaders(
  lines: readonly string[],
  startsEntry: (line: string) => boolean,
  isKnownMessage: (line: string) => boolean,
): boolean {
  const begins = lines.map(startsEntry);
  const timestampLines = [...lines.keys()].filter((at) => begins[at] && at + 1 < lines.length);
  const splitEntries = timestampLines.filter((at) => !begins[at + 1] && /\S/.test(lines[at + 1] ?? ""));
  if (splitEntries.length < minSplitEntries || splitEntries.length * 10 < timestampLines.length * 9) return false;
  const recognized = splitEntries.filter((at) => isKnownMessage((lines[at + 1] ?? "").trim()));
  return recognized.length >= minSplitEntries && !recognized.some((at) => isKnownMessage(lines[at] ?? ""));
}

/** The header's line becomes empty, to keep the line numbers. */
export function joinSplitHeaders(
  chunks: AsyncIterable<Uint8Array>,
  startsEntry: (line: string) => boolean,
): AsyncGenerator<Uint8Array> {
  let above: string | undefined;
  const take = (line: string): string => {
    const header = above;
    above = startsEntry(line) ? line : undefined;
    if (above !== undefined) return header === undefined ? "" : `${header}\n`;
    return header === undefined ? `${line}\n` : `\n${header.trimEnd()} ${stripSharedPrefix(header, line)}\n`;
  };
  return mapLines(chunks, take, () => above ?? "");
}

function stripSharedPrefix(header: string, line: string): string {
  let common = 0;
  while (common < line.length && header[common] === line[common]) common++;
  return line.slice(common === 0 ? 0 : line.lastIndexOf(" ", common - 1) + 1).trimStart();
}
