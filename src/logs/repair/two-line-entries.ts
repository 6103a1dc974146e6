/** Handles layouts that put the timestamp and other header fields on a separate line above the message. */
import { mapLines } from "./transform-each-line.ts";

const minSplitEntries = 3;

/**
 * Checks whether a log writes each header (time, level, thread) on its own line, with the message on the next line.
 *
 * @param isBegin checks whether a line has a timestamp
 * @param isWhole checks whether a line is a recognized message on its own
 */
export function hasSplitHeaders(
  lines: readonly string[],
  isBegin: (line: string) => boolean,
  isWhole: (line: string) => boolean,
): boolean {
  const begins = lines.map(isBegin);
  const fronts = [...lines.keys()].filter((at) => begins[at] && at + 1 < lines.length);
  const parted = fronts.filter((at) => !begins[at + 1] && /\S/.test(lines[at + 1] ?? ""));
  if (parted.length < minSplitEntries || parted.length * 10 < fronts.length * 9) return false;
  const telling = parted.filter((at) => isWhole((lines[at + 1] ?? "").trim()));
  return telling.length >= minSplitEntries && !telling.some((at) => isWhole(lines[at] ?? ""));
}

/**
 * Joins each line that has only a log header (time, level, thread) with the message on the next line. The header's line
 * becomes empty, to keep the line numbers.
 */
export function joinSplitHeaders(
  chunks: AsyncIterable<Uint8Array>,
  isBegin: (line: string) => boolean,
): AsyncGenerator<Uint8Array> {
  let above: string | undefined;
  const take = (line: string): string => {
    const front = above;
    above = isBegin(line) ? line : undefined;
    if (above !== undefined) return front === undefined ? "" : `${front}\n`;
    return front === undefined ? `${line}\n` : `\n${front.trimEnd()} ${stripSharedPrefix(front, line)}\n`;
  };
  return mapLines(chunks, take, () => above ?? "");
}

/** Removes the first words of `line`, such as a container name, if `front` starts with the same words. */
function stripSharedPrefix(front: string, line: string): string {
  let common = 0;
  while (common < line.length && front[common] === line[common]) common++;
  return line.slice(common === 0 ? 0 : line.lastIndexOf(" ", common - 1) + 1).trimStart();
}
