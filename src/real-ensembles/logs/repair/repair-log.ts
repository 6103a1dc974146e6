import { InputError } from "../../../core/errors/input-error.ts";
import { parsePromptCommand } from "../../../core/text/detect-shell-prompt.ts";
import { csvToJsonLines, detectSeparator } from "../exports/csv.ts";
import { type ExportedRecords, isJsonDocument, parseJsonDocument, readWholeText } from "../exports/json.ts";
import { isYamlExport, parseYamlExport } from "../exports/yaml.ts";
import { exceptionLine, frameLine, stackTraceLine } from "../layout/stack-traces.ts";
import { shortenLongRuns } from "../long-words.ts";
import { findTimestamps } from "../time/parse-timestamp.ts";
import { dayMs } from "../time/time-zone.ts";
import { concatChunks, mapLines, peek, stripCarriageReturn } from "./chunks.ts";
import { detectHeadings, normalizeServerHeadings } from "./server-headings.ts";
import { hasSplitHeaders, isJavaUtilLogging, joinSplitHeaders, joinTwoLineEntries } from "./two-line-entries.ts";
import {
  detectWrapWidth,
  hasBrokenLines,
  hasFoldedHeaders,
  hasLineNumbers,
  type LineInterpreter,
  rejoinBrokenLines,
  unfoldHeaders,
  unwrapAtWidth,
  unwrapLines,
} from "./wrapped-lines.ts";

/** How many lines at the start of a log decide which repairs it needs. */
const maxLines = 400;
const newline = 10;
/** The narrowest terminal, in columns. */
const minWidth = 40;
/** A log that has its newest line first must be reversed in memory. */
export const maxReversedBytes = 256 << 20;

/** Such a line is not the start of an export, a heading, or the rest of the line above. */
const startsWithDate = /^\[?\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d[,.]\d{3}\]? /;

export interface RepairedLog {
  readonly chunks: AsyncIterable<Uint8Array>;
  /** Maps a line number in the repaired log to its number in the original file. */
  readonly numberOf: (line: number) => number;
  /** The original file's line breaks plus one. Set if the repair may change that number. */
  readonly lineCount?: number;
  /** Set if lines are missing from the middle of the log, as in grep output. */
  readonly isExcerpt?: true;
}

/**
 * Undoes what happened to a log after it was written: exporting, wrapping, duplicating or reversing. The changes are
 * detected in the first chunk. Each chunk is consumed before the next is requested.
 * @throws InputError if the log has the newest line first and is too large to reverse
 */
export async function repairLog(
  chunks: AsyncIterable<Uint8Array>,
  meaningOf: LineInterpreter,
  file: string,
): Promise<RepairedLog> {
  const { first, all } = await peek(chunks);
  if (!first) return repairLines(all, meaningOf, file);
  if (startsWithDate.test(latin1(first.subarray(0, timestampSearchLength)))) return repairLines(all, meaningOf, file);
  const head = latin1(first);
  const separator = detectSeparator(head);
  if (separator !== undefined) return repairExport(all, meaningOf, file, (text) => csvToJsonLines(text, separator));
  if (isYamlExport(head)) return repairExport(all, meaningOf, file, parseYamlExport);
  return isJsonDocument(head)
    ? repairExport(all, meaningOf, file, parseJsonDocument)
    : repairLines(all, meaningOf, file);
}

async function repairLines(
  chunks: AsyncIterable<Uint8Array>,
  meaningOf: LineInterpreter,
  file: string,
): Promise<RepairedLog> {
  const { first, all } = await peek(chunks);
  const head = first ? linesOf(latin1(cutAfterLines(first, maxLines))).map(shortenLongRuns) : [];
  if (isGrepExcerpt(head))
    return { ...(await repairLines(normalizeGrepPrefixes(all), meaningOf, file)), isExcerpt: true };
  const cutDates = findTruncatedDates(head);
  if (cutDates.size > 0) return repairLines(restoreTruncatedDates(all, cutDates), meaningOf, file);
  const doubled = detectDuplication(head);
  if (doubled) return repairLines(removeDuplicatedLines(all, doubled), meaningOf, file);
  if (isNewestFirst(head)) return reverseLog(all, file);
  if (isJavaUtilLogging(head)) return { chunks: joinTwoLineEntries(all), numberOf: (line) => line };
  if (head.every((line) => startsWithDate.test(line))) return { chunks: all, numberOf: (line) => line };
  const whole = rejoinLines(all, head, meaningOf);
  const parseHeading = detectHeadings(head);
  return { chunks: parseHeading ? normalizeServerHeadings(whole, parseHeading) : whole, numberOf: (line) => line };
}

/** An empty line replaces each piece that is moved, so later lines keep their numbers. */
function rejoinLines(
  all: AsyncGenerator<Uint8Array>,
  head: readonly string[],
  meaningOf: LineInterpreter,
): AsyncGenerator<Uint8Array> {
  const isWhole = (line: string) => meaningOf(line) !== undefined;
  const width = detectTerminalWidth(head, isWhole);
  if (width !== undefined) return unwrapAtWidth(all, width, startsOwnLine);
  const wrap = detectWrapWidth(head, startsOwnLine);
  if (wrap !== undefined) return unwrapLines(all, wrap, startsOwnLine);
  if (hasFoldedHeaders(head)) return unfoldHeaders(all);
  if (hasSplitHeaders(head, startsEntry, isWhole)) return joinSplitHeaders(all, startsEntry);
  const classifier = { startsOwnLine, meaningOf, isNumbered: hasLineNumbers(head) };
  return hasBrokenLines(head, classifier) ? rejoinBrokenLines(all, classifier) : all;
}

async function repairExport(
  chunks: AsyncIterable<Uint8Array>,
  meaningOf: LineInterpreter,
  file: string,
  read: (text: string) => ExportedRecords | undefined,
): Promise<RepairedLog> {
  const { held, isWhole: isComplete, rest } = await readWholeText(chunks);
  const found = isComplete ? read(held.toString("utf8")) : undefined;
  if (!found) return repairLines(concatChunks([held], rest), meaningOf, file);
  const { chunks: arrangedLines, numberOf } = await repairLines(toChunks(found.lines, "utf8"), meaningOf, file);
  const lineCount = countLines(held);
  return { chunks: arrangedLines, numberOf: (line) => found.numbers[numberOf(line) - 1] ?? 1, lineCount };
}

function countLines(bytes: Buffer): number {
  let count = 1;
  for (let at = bytes.indexOf("\n"); at >= 0; at = bytes.indexOf("\n", at + 1)) count++;
  return count;
}

async function* toChunks(lines: readonly string[], encoding: BufferEncoding): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < lines.length; at += 10_000)
    yield Buffer.from(`${lines.slice(at, at + 10_000).join("\n")}\n`, encoding);
}

/** One character per byte, which loses nothing, whatever the real encoding is. */
function latin1(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("latin1");
}

function cutAfterLines(chunk: Uint8Array, count: number): Uint8Array {
  const bytes = Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length);
  let end = 0;
  for (let line = 0; line < count; line++) {
    end = bytes.indexOf(newline, end) + 1;
    if (end === 0) return chunk;
  }
  return chunk.subarray(0, end);
}

function linesOf(text: string): string[] {
  const lines = text.split("\n");
  // Drop the last line, which is empty or continued in the next chunk.
  if (lines.length > 1) lines.pop();
  return lines.map(stripCarriageReturn);
}

const timestampSearchLength = 120;

function startsEntry(line: string): boolean {
  return /\d:\d\d:\d\d|^\s*\{"/.test(line.slice(0, timestampSearchLength));
}

/** Matches a line that starts with a container or pod name from docker compose or kubectl. */
const containerPrefix = /^(?:(?:[\w.-]+ +\||\[pod\/[^\]\s]+\]) |[\w.-]+ exited with code \d)/;

/** Matches a command such as `kubectl logs zk-0` that the user pasted between logs, without a shell prompt. */
const command = /^(?:sudo )?(?:kubectl|oc|docker|podman|journalctl) \S/;

function startsOwnLine(line: string): boolean {
  return (
    startsEntry(line) ||
    stackTraceLine.test(line) ||
    containerPrefix.test(line) ||
    command.test(line) ||
    Boolean(parsePromptCommand(line))
  );
}

/** If a terminal wrapped the log, many lines have the same maximum length and continue on the next line. */
function detectTerminalWidth(lines: readonly string[], isWhole: (line: string) => boolean): number | undefined {
  const width = Math.max(0, ...lines.slice(Math.max(0, lines.findIndex(startsEntry))).map((line) => line.length));
  const full = [...lines.keys()].filter((at) => lines[at]?.length === width && at + 1 < lines.length);
  if (width < minWidth || full.length < Math.max(2, lines.length / 20) || !lines.some(startsEntry)) return undefined;
  const continued = full.filter((at) => !startsOwnLine(lines[at + 1] as string));
  const unrecognized = continued.filter((at) => !isWhole(lines[at] as string));
  return continued.length * 5 >= full.length * 4 && unrecognized.length * 2 > continued.length ? width : undefined;
}

/** Some log viewers list the newest line first. Among rising times, fewer backward steps may be clock changes. */
const minBackwardSteps = 4;

function isNewestFirst(lines: readonly string[]): boolean {
  let backwardSteps = 0;
  let forwardSteps = 0;
  let last = Number.NaN;
  let passesMidnight = false;
  for (const [at, line] of lines.entries()) {
    // Stop early if too few lines are left to reach ten backward steps for each forward step.
    if (forwardSteps * 10 > backwardSteps + lines.length - at) return false;
    const stamp = findTimestamps(line.slice(0, timestampSearchLength))[0]?.stamp;
    if (!stamp) continue;
    if (stamp.local < last) backwardSteps++;
    if (stamp.local > last) forwardSteps++;
    // Without a date or a year, the time falls by almost a day or a year at midnight.
    passesMidnight ||= stamp.yearless !== undefined && last - stamp.local > dayMs / 2;
    last = stamp.local;
  }
  if (backwardSteps >= minBackwardSteps) return forwardSteps * 10 <= backwardSteps;
  return backwardSteps > 0 && forwardSteps === 0 && !passesMidnight && lines.every(isLogLine);
}

/** Reversing a pasted text would move its headings and commands below their logs. */
function isLogLine(line: string): boolean {
  return line.trim() === "" || startsEntry(line) || stackTraceLine.test(line);
}

async function reverseLog(chunks: AsyncIterable<Uint8Array>, file: string): Promise<RepairedLog> {
  const held: Buffer[] = [];
  let length = 0;
  for await (const chunk of chunks) {
    held.push(Buffer.from(chunk));
    length += chunk.length;
    if (length > maxReversedBytes)
      throw new InputError([{ file, fault: ["newestFirstTooLarge", maxReversedBytes >> 20] }]);
  }
  const log = Buffer.concat(held).toString("latin1");
  // `linesOf` drops a last line that has no line break, so add one.
  const lines = linesOf(log.endsWith("\n") ? log : `${log}\n`);
  const order = chronologicalLineOrder(lines);
  const ordered = order.map((at) => lines[at] as string);
  const lineCount = lines.length + (log.endsWith("\n") ? 1 : 0);
  return { chunks: toChunks(ordered, "latin1"), numberOf: (line) => (order[line - 1] ?? line - 1) + 1, lineCount };
}

/** Each stack trace stays below its message. */
function chronologicalLineOrder(lines: readonly string[]): number[] {
  const begins = lines.map(startsEntry);
  const all = [...lines.keys()].reverse();
  if (isReversedByLine(lines, begins)) return all;
  const order: number[] = [];
  for (const at of all) {
    if (!begins[at]) continue;
    for (let line = at; line === at || (line < lines.length && !begins[line]); line++) order.push(line);
  }
  return order;
}

/** Checks whether the log was reversed line by line, as `tac` does, so that its stack traces are upside down. */
function isReversedByLine(lines: readonly string[], begins: readonly boolean[]): boolean {
  if (!begins[0]) return true;
  if (!begins.at(-1)) return false;
  // The "at ..." lines normally come below the exception's name.
  const exceptionIndex = lines.findIndex((line, at) => begins[at] === false && exceptionLine.test(line));
  return exceptionIndex >= 0 && !frameLine.test(lines[exceptionIndex + 1] ?? "");
}

/** In the output of `grep -A`, `-B` or `-C`, "--" marks omitted lines. */
function isGrepExcerpt(lines: readonly string[]): boolean {
  return lines.includes("--");
}

/** Matches grep's prefix on a context line: "zk1.log-12-", "zk1.log-" or "12-". */
const contextPrefix = /^(?:(\S*?\.(?:log|out|txt)(?:\.\d+)?)-(?:(\d+)-)?|(\d+)-(?=\d{4}-\d\d-|\D))/;

/** Turns "zk1.log-12-" (a context line) into "zk1.log:12:" (as on a matching line), and "--" into an empty line. */
function normalizeGrepPrefixes(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const take = (line: string): string => {
    if (line === "--" || line === "--\r") return "\n";
    const named = line.replace(contextPrefix, (_, file?: string, number?: string, numberWithoutFile?: string) =>
      [file, number ?? numberWithoutFile].flatMap((part) => (part === undefined ? [] : [`${part}:`])).join(""),
    );
    return `${named}\n`;
  };
  return mapLines(chunks, take);
}

/** Matches a line that starts with a complete date, year first or year last, followed by a time. */
const completeDate = /^(\W{0,3})((?:\d{4}([-/.])\d\d\3\d\d|\d\d([-/.])\d\d\4\d{4})[ T])\d\d:\d\d:\d\d/;
const truncatedDate = /^([\d/.-]{0,9}[ T]|)\d\d:\d\d:\d\d/;
/** How many lines are searched for a complete date to copy the missing digits from. */
const maxLinesToDate = 50;

/** Finds lines that lost the start of their date in copying, as in "26-11-22". Maps each index to the missing text. */
function findTruncatedDates(lines: readonly string[]): ReadonlyMap<number, string> {
  const missing = new Map<number, string>();
  for (const [at, line] of lines.entries()) {
    const remainingDate = truncatedDate.exec(line)?.[1];
    if (remainingDate === undefined) continue;
    const next = lines.slice(at + 1, at + maxLinesToDate).flatMap((other) => completeDate.exec(other) ?? []);
    const [, before = "", date] = next;
    if (date?.endsWith(remainingDate)) missing.set(at, before + date.slice(0, date.length - remainingDate.length));
  }
  return missing;
}

function restoreTruncatedDates(
  chunks: AsyncIterable<Uint8Array>,
  missing: ReadonlyMap<number, string>,
): AsyncGenerator<Uint8Array> {
  let at = 0;
  return mapLines(chunks, (line) => `${missing.get(at++) ?? ""}${line}\n`);
}

/** A few repeated lines are normal, because a server can log the same text twice in one ms. */
const minPairs = 8;

/** Two collectors that write to one file double everything: each line, or each entry with its stack trace. */
function detectDuplication(lines: readonly string[]): "lines" | "entries" | undefined {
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
  let pairs = 0;
  let others = 0;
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
function removeDuplicatedLines(
  chunks: AsyncIterable<Uint8Array>,
  which: "lines" | "entries",
): AsyncGenerator<Uint8Array> {
  // The lines of the first copy.
  let entry: string[] = [];
  let repeatedCount = 0;
  const take = (line: string): string => {
    const isNew = which === "lines" || startsEntry(line);
    if (line === entry[repeatedCount] && (repeatedCount > 0 || isNew)) {
      repeatedCount++;
      if (repeatedCount === entry.length) {
        entry = [];
        repeatedCount = 0;
      }
      return "\n";
    }
    entry = isNew ? [line] : [...entry, line];
    repeatedCount = 0;
    return `${line}\n`;
  };
  return mapLines(chunks, take);
}
