/**
 * Only the beginning of a long log is searched for all routine messages, and only its end is read line by line. The same
 * goes for a log that is rotated into many files.
 */

import { InputError } from "../../../core/errors/input-error.ts";
import { groupBy } from "../../../core/lists.ts";
import { withMinFirstChunk } from "../../../core/text/byte-chunks.ts";
import { commitPattern } from "../../logs/patterns/commits.ts";
import { firstScanBytes } from "../../logs/read/line-scanner.ts";
import type { LogSource } from "../../logs/read/read-log.ts";
import { prefixOf } from "../../logs/read/shared-ends.ts";
import { rolledLogStem } from "../../logs/servers/log-file.ts";
import { findTimestamps, YearAndZoneResolver } from "../../logs/time/parse-timestamp.ts";
import type { Zone } from "../../logs/time/time-zone.ts";
import { hasServerLines } from "../evidence/client-log.ts";
import { maxFilesPerEnd } from "../evidence/server-log/log-end.ts";
import type { Period } from "../model/period.ts";
import { brokerLogName } from "./broker-logs.ts";
import { headBytes } from "./peek.ts";

/** What the head of one file of a server's log shows. */
interface Rotation {
  readonly file: string;
  readonly startMs: number;
  readonly headBytes: number;
  /** At most two of those that its lines state. */
  readonly sids: readonly number[];
  /** Whether `findEmbeddedInputs` has anything to look at. */
  readonly mayHaveOtherInputs: boolean;
}

export interface MiddleFile extends Pick<Rotation, "mayHaveOtherInputs"> {
  /** Copies are recognized by the commits that they share, so none may be skipped. */
  readonly mayHaveCopy: boolean;
}

interface RotatedLog {
  readonly folder: string;
  /** Oldest first. */
  readonly rotations: readonly Rotation[];
  readonly hasCommits: boolean;
  readonly sid: string | undefined;
}

/** The newest file, those that `summarizeEnd` adds to it, and one that `--until` cuts. */
const minLastFiles = maxFilesPerEnd + 2;

/** Finds the files that are far from both ends of their log, and from `--since` and `--until`. */
export async function findMiddleFiles(
  files: readonly string[],
  open: (file: string) => LogSource,
  period: Period,
  zone: Zone,
): Promise<Map<string, MiddleFile>> {
  const middle = new Map<string, MiddleFile>();
  const groups = groupBy(files, rolledLogStem).filter(([name]) => !brokerLogName.test(name));
  if (groups.every((names) => names.length <= minLastFiles)) return middle;
  const logs: RotatedLog[] = [];
  for (const names of groups) logs.push(await describeLog(names, open, zone));
  for (const log of logs) {
    const { rotations } = log;
    // The log of each id may end in any of the files.
    if (new Set(rotations.flatMap(({ sids }) => sids)).size > 1) continue;
    const stretches = groupBy(
      rotations,
      ({ startMs }) => `${period.beginsAfter(startMs)} ${period.hasEndedBy(startMs)}`,
    );
    const mayHaveCopy = logs.some((other) => other !== log && other.hasCommits && mayShareServer(log, other));
    for (const { file, mayHaveOtherInputs } of stretches.flatMap(dropBothEnds))
      middle.set(file, { mayHaveOtherInputs, mayHaveCopy });
  }
  return middle;
}

const sidInHeader = /\[(?:myid[:=]|CommitProcessor:)(\d+)/;

async function describeLog(
  names: readonly [string, ...string[]],
  open: (file: string) => LogSource,
  zone: Zone,
): Promise<RotatedLog> {
  const rotations: Rotation[] = [];
  let hasCommits = false;
  let sid: string | undefined;
  for (const file of names) {
    const head = await readHead(open(file));
    const rotation = describeRotation(file, head, zone);
    if (rotation) rotations.push(rotation);
    hasCommits ||= commitPattern.words.some((word) => head.includes(word));
    sid ??= sidInHeader.exec(head)?.[1];
  }
  rotations.sort((a, b) => a.startMs - b.startMs);
  return { folder: names[0].replace(/[^/\\]*$/, ""), rotations, hasCommits, sid };
}

function mayShareServer(log: RotatedLog, other: RotatedLog): boolean {
  if (log.sid === undefined || other.sid === undefined) return log.folder === other.folder;
  return log.sid === other.sid;
}

function dropBothEnds(rotations: readonly Rotation[]): Rotation[] {
  const lastFiles = Math.max(minLastFiles, countFilesOfFirstScan(rotations.toReversed()));
  return rotations.slice(countFilesOfFirstScan(rotations), -lastFiles);
}

function countFilesOfFirstScan(rotations: readonly Rotation[]): number {
  let bytes = 0;
  for (const [index, { headBytes }] of rotations.entries()) {
    if (bytes >= firstScanBytes) return index;
    bytes += headBytes;
  }
  return rotations.length;
}

/** As Latin-1. Empty for a pipe, and for a file that cannot be read. */
async function readHead({ chunks, canReread }: LogSource): Promise<string> {
  if (!canReread) return "";
  try {
    for await (const chunk of withMinFirstChunk(chunks, headBytes))
      return Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length).toString("latin1", 0, firstScanBytes);
  } catch (error) {
    // The error is reported when the file is classified.
    if (!(error instanceof InputError)) throw error;
  }
  return "";
}

const timedLine = /^.{0,200}?\d:\d\d:\d\d.{0,40}/m;
const entryStart = /\[?\d{4}-\d\d-\d\d[ T][\d:,.]+\]? (?:\[myid:\d*\] )?(?:- )?(?:INFO|WARN|ERROR|DEBUG|TRACE) /;
const stackTraceStart = /\tat |\t\.\.\. |Caused by: |(?:[a-z]\w*\.)*\w+Exception\b/;
const memberLine = /server\.\d+=\S+:(?:participant|observer)|version=[\da-f]+\b/;
/** Each line is searched with the line break before it. The head's last line may be incomplete. */
const otherLine = new RegExp(`\\n(?!${entryStart.source}|${stackTraceStart.source}|${memberLine.source}|\\r?\\n|.*$)`);
/** The rules ask which configuration a standalone server has read, and which servers a client knows. */
const settingWords = ["standalone mode", "connectString="];

/** Undefined unless the file is a server's log with full dates. Lines with a prefix may be from several containers. */
function describeRotation(file: string, head: string, zone: Zone): Rotation | undefined {
  if (!hasServerLines(head)) return undefined;
  const [line = ""] = timedLine.exec(head) ?? [];
  const stamp = findTimestamps(line)[0]?.stamp;
  if (!stamp || stamp.yearless !== undefined || prefixOf(line) !== "") return undefined;
  const hasOtherLines = head.search(entryStart) !== 0 || otherLine.test(head);
  return {
    file,
    startMs: new YearAndZoneResolver(zone, 0).ms(stamp),
    headBytes: head.length,
    sids: findFirstTwoSids(head),
    mayHaveOtherInputs: hasOtherLines || settingWords.some((word) => head.includes(word)),
  };
}

function findFirstTwoSids(head: string): number[] {
  const first = /\[myid[:=](\d{1,15})\]/.exec(head)?.[1];
  if (first === undefined) return [];
  const second = new RegExp(`\\[myid[:=](?!${first}\\])(\\d{1,15})\\]`).exec(head)?.[1];
  return second === undefined ? [Number(first)] : [Number(first), Number(second)];
}
