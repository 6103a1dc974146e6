/**
 * Only the beginning of a long log is searched for routine messages, and only its end is read line by line. The same
 * goes for a log that is rotated into many files.
 */

import { InputError } from "../../../core/errors/input-error.ts";
import { withMinFirstChunk } from "../../../core/text/detect-encoding.ts";
import { groupBy } from "../../../core/trace/lists.ts";
import { firstMessage } from "../../logs/read/line-author.ts";
import { firstScanBytes } from "../../logs/read/line-scanner.ts";
import type { LogSource } from "../../logs/read/read-log.ts";
import { rolledLogStem } from "../../logs/servers/log-file.ts";
import { findTimestamps, YearAndZoneResolver } from "../../logs/time/parse-timestamp.ts";
import type { Zone } from "../../logs/time/time-zone.ts";
import { hasServerLines } from "../evidence/client-log.ts";
import { maxFilesPerEnd } from "../evidence/server-log/log-end.ts";
import { prefixOf } from "../evidence/server-log/tail-buffer.ts";
import { brokerLogName } from "./broker-logs.ts";
import { headBytes } from "./peek.ts";
import type { Period } from "./period.ts";

/** What the head of one file of a server's log shows. */
interface Rotation {
  readonly file: string;
  readonly startMs: number;
  readonly headBytes: number;
  /** At most two of those that its lines state. */
  readonly sids: readonly number[];
  /** Whether `findEmbeddedInputs` has anything to look at. */
  readonly mayHaveOtherInputs: boolean;
  readonly hasStart: boolean;
}

export interface MiddleFile extends Pick<Rotation, "mayHaveOtherInputs"> {
  /** After a failed start, only a commit may show that an earlier process still serves. */
  readonly isNearStart: boolean;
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
  for (const names of groupBy(files, rolledLogStem)) {
    if (names.length <= minLastFiles || brokerLogName.test(names[0])) continue;
    const rotations: Rotation[] = [];
    for (const file of names) {
      const rotation = describeRotation(file, await readHead(open(file)), zone);
      if (rotation) rotations.push(rotation);
    }
    // The log of each id may end in any of the files.
    if (new Set(rotations.flatMap(({ sids }) => sids)).size > 1) continue;
    rotations.sort((a, b) => a.startMs - b.startMs);
    const stretches = groupBy(
      rotations,
      ({ startMs }) => `${period.beginsAfter(startMs)} ${period.hasEndedBy(startMs)}`,
    );
    const nearStart = new Set(rotations.filter(({ hasStart }, index) => hasStart || rotations[index - 1]?.hasStart));
    for (const rotation of stretches.flatMap(dropBothEnds)) {
      const { file, mayHaveOtherInputs } = rotation;
      middle.set(file, { mayHaveOtherInputs, isNearStart: nearStart.has(rotation) });
    }
  }
  return middle;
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
    hasStart: head.includes(firstMessage),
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
