/** Entries of java.util.logging: the time, the class and the method on one line, the level and the message on the next. */

import { detectChineseEncoding } from "../../text/encoding.ts";
import { mapLines } from "./map-lines.ts";

/** The first line: it ends with a class and a method, and no level stands in it. */
const heading = /\d:\d\d:\d\d\b.* (?:[\w$]+\.)+[A-Z][\w$]* [\w$<>]+$/;
/** The second line: the level, in the language of the machine, and the message. */
const message = /^([^\s:[\]()]{2,40}) ?: (?=\S)/;

/** The levels that matter, as JDKs write them in English, German, French, Spanish, Italian, Chinese, Japanese and Korean. */
const levels: readonly (readonly [string, RegExp])[] = [
  ["INFO", /^(?:INFO|信息|資訊|情報|정보)/],
  ["WARNING", /^(?:WARN|AVERT|ADVERT|AVVERT|警告|경고)/],
  ["SEVERE", /^(?:SEVERE|SCHWER|GRAVE|严重|嚴重|重大|심각)/],
];

/** Whether lines are such entries. */
export function isJavaUtilLogging(lines: readonly string[]): boolean {
  return lines.some((line, at) => joinedLine(line, lines[at + 1] ?? "") !== undefined);
}

/**
 * Entries as one line each, where the message stands; the line above it is left empty, so that all keep their numbers.
 *
 * @param pieces the log; each piece is used before the next is asked for
 */
export function joinTwoLineEntries(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let above: string | undefined;
  const take = (line: string): string => {
    const both = above === undefined ? undefined : joinedLine(above, line);
    const before = above === undefined ? "" : `${both === undefined ? above : ""}\n`;
    const isHeading = both === undefined && heading.test(bare(line));
    above = isHeading ? line : undefined;
    return before + (isHeading ? "" : `${both ?? line}\n`);
  };
  return mapLines(pieces, take, () => above ?? "");
}

function bare(line: string): string {
  return line.replace(/\r$/, "");
}

/** Both lines of an entry as one; undefined where they are none. What stands before each, such as a container's name, is there once. */
function joinedLine(first: string, second: string): string | undefined {
  let common = 0;
  while (common < second.length && first[common] === second[common]) common++;
  const own = second.slice(second.lastIndexOf(" ", common - 1) + 1);
  const [front, shown] = message.exec(own) ?? [];
  if (!front || !shown || !heading.test(bare(first))) return undefined;
  return `${bare(first)} ${levelOf(shown)}: ${own.slice(front.length)}`;
}

/** @param shown a character a byte */
function levelOf(shown: string): string {
  const bytes = Buffer.from(shown, "latin1");
  const name = new TextDecoder(narrowEncodingIn(bytes)).decode(bytes);
  return levels.find(([, names]) => names.test(name))?.[0] ?? shown;
}

function narrowEncodingIn(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString("utf8").includes("\ufffd") ? (detectChineseEncoding(bytes) ?? "utf-8") : "utf-8";
}
