import { mapLines, stripCarriageReturn } from "./chunks.ts";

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

/** java.util.logging writes two lines per entry. The first has the time, class and method. */
const heading = /\d:\d\d:\d\d\b.* (?:[\w$]+\.)+[A-Z][\w$]* [\w$<>]+$/;
/** The second starts with a level such as "INFO: ", in any language. */
const levelPrefix = /^([^\s:[\]()]{2,40}) ?: (?=\S)/;

/** As JDKs print them in English, German, French, Spanish, Italian, Chinese, Japanese and Korean. */
const levels: readonly (readonly [string, RegExp])[] = [
  ["INFO", /^(?:INFO|信息|資訊|情報|정보)/],
  ["WARNING", /^(?:WARN|AVERT|ADVERT|AVVERT|警告|경고)/],
  ["SEVERE", /^(?:SEVERE|SCHWER|GRAVE|严重|嚴重|重大|심각)/],
];

export function isJavaUtilLogging(lines: readonly string[]): boolean {
  return lines.some((line, at) => joinedLine(line, lines[at + 1] ?? "") !== undefined);
}

/** The first line of each entry becomes empty, to keep the line numbers. */
export function joinTwoLineEntries(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let above: string | undefined;
  const take = (line: string): string => {
    const both = above === undefined ? undefined : joinedLine(above, line);
    const before = above === undefined ? "" : `${both === undefined ? above : ""}\n`;
    const isHeading = both === undefined && heading.test(stripCarriageReturn(line));
    above = isHeading ? line : undefined;
    return before + (isHeading ? "" : `${both ?? line}\n`);
  };
  return mapLines(chunks, take, () => above ?? "");
}

/** Returns undefined unless the two lines form an entry. A shared prefix, such as a container name, is kept once. */
function joinedLine(first: string, second: string): string | undefined {
  if (!second.includes(": ")) return undefined;
  let common = 0;
  while (common < second.length && first[common] === second[common]) common++;
  const own = second.slice(second.lastIndexOf(" ", common - 1) + 1);
  const [front, rawLevel] = levelPrefix.exec(own) ?? [];
  if (!front || !rawLevel || !heading.test(stripCarriageReturn(first))) return undefined;
  return `${stripCarriageReturn(first)} ${levelOf(rawLevel)}: ${own.slice(front.length)}`;
}

/** Translates a level such as 警告, given as raw bytes in a Latin-1 string. */
function levelOf(rawLevel: string): string {
  const bytes = Buffer.from(rawLevel, "latin1");
  // One word is too short for a guess, so it is compared in each encoding.
  const readings = ["utf-8", "gb18030", "big5"].map((encoding) => new TextDecoder(encoding).decode(bytes));
  return levels.find(([, names]) => readings.some((name) => names.test(name)))?.[0] ?? rawLevel;
}
