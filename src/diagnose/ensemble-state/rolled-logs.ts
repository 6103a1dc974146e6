/** Joins logs that were rolled while their server ran, such as `zookeeper.log.1` and `zookeeper.log`. */

import type { LogRecord } from "../../logs/model/record.ts";
import { isBeforeStart } from "../../logs/patterns/startup-errors.ts";
import { outOfOrderMs } from "../../logs/time/monotonic-clock.ts";
import type { ServerLog } from "../evidence/server-log/server-log.ts";

/** Returns a log's name without the number or date of a rolled file, and without `.gz`. */
export function rolledLogStem(file: string): string {
  return file
    .replace(/\.gz$/, "")
    .replace(/(?<=\.(?:log|out))[.-][\d._-]+$/, "")
    .replace(/[-_.]\d{4}-?\d\d-?\d\d(?:[-_.]\d+)*(?=\.(?:log|out)$)/, "");
}

/** Returns whether a record is one of the first that a server process writes. */
export function beginsProcess({ entry }: LogRecord): boolean {
  return entry.kind === "start" || isBeforeStart(entry);
}

/**
 * Returns whether a file that begins with `record` is the next rolled file of this log, written by the same process.
 */
export function continuesLog({ sid, first, last, until, exit }: ServerLog, record: LogRecord): boolean {
  const { file, ms } = record;
  if (sid !== record.sid || exit || beginsProcess(record)) return false;
  const isLater = ms > (first.ms ?? ms) && ms >= until - outOfOrderMs;
  return isLater && file !== last.file && rolledLogStem(file) === rolledLogStem(last.file);
}

/**
 * Returns whether a record only repeats the state from the previous rolled log file, and so should be skipped. The
 * parser infers such records from the first votes in a file.
 */
export function repeatsPreviousFile({ entry, file }: LogRecord, { state, first }: ServerLog): boolean {
  if (entry.kind === "state") return entry.isInferred === true && entry.state === state;
  return entry.kind === "look" && entry.isInferred === true && state === "LOOKING" && first.file !== file;
}
