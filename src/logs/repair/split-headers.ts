/** Layouts with a line break before the message: the time, and what else belongs before it, stand alone above it. */
import { mapLines } from "./map-lines.ts";

const fewest = 3;

/**
 * Whether nearly every line with a time is followed by one without, which says something by itself, as the one above it does not.
 *
 * @param isBegin whether a line has a time
 * @param isWhole whether a line says something as it is
 */
export function hasSplitHeaders(
  lines: readonly string[],
  isBegin: (line: string) => boolean,
  isWhole: (line: string) => boolean,
): boolean {
  const begins = lines.map(isBegin);
  const fronts = [...lines.keys()].filter((at) => begins[at] && at + 1 < lines.length);
  const parted = fronts.filter((at) => !begins[at + 1] && /\S/.test(lines[at + 1] ?? ""));
  if (parted.length < fewest || parted.length * 10 < fronts.length * 9) return false;
  const telling = parted.filter((at) => isWhole((lines[at + 1] ?? "").trim()));
  return telling.length >= fewest && !telling.some((at) => isWhole(lines[at] ?? ""));
}

/** The same with each message behind what stands above it, whose line is left empty, so that all keep their numbers. */
export function joinSplitHeaders(
  pieces: AsyncIterable<Uint8Array>,
  isBegin: (line: string) => boolean,
): AsyncGenerator<Uint8Array> {
  let above: string | undefined;
  const take = (line: string): string => {
    const front = above;
    above = isBegin(line) ? line : undefined;
    if (above !== undefined) return front === undefined ? "" : `${front}\n`;
    return front === undefined ? `${line}\n` : `\n${front.trimEnd()} ${ownPart(front, line)}\n`;
  };
  return mapLines(pieces, take, () => above ?? "");
}

/** A line without what stands before both, such as a container's name. */
function ownPart(front: string, line: string): string {
  let common = 0;
  while (common < line.length && front[common] === line[common]) common++;
  return line.slice(common === 0 ? 0 : line.lastIndexOf(" ", common - 1) + 1).trimStart();
}
