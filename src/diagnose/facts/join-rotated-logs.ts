/** Joins the files of a rotated (rolled) log, such as `zookeeper.log.1` and `zookeeper.log`. */

import { isBeforeStart } from "../../logs/patterns/startup-errors.ts";
import type { LogRecord } from "../../logs/records.ts";
import { outOfOrderMs } from "../../logs/timeline/timed-record.ts";
import type { ServerLog } from "../evidence/server-log/server-log-summary.ts";

/** Removes the suffixes that log rotation adds to a file name. Example: `zookeeper.log.1.gz` gives `zookeeper.log`. */
export function rolledLogStem(file: string): string {
  return file
    .replace(/\.gz$/, "")
    .replace(/(?<=\.(?:log|out))[.-][\d._-]+$/, "")
    .replace(/[-_.]\d{4}-?\d\d-?\d\d(?:[-_.]\d+)*(?=\.(?:log|out)$)/, "");
}

/** Returns whether a log record is one that a server writes while it starts. */
export function beginsProcess({ entry }: LogRecord): boolean {
  return entry.kind === "start" || isBeforeStart(entry);
}

/**
 * Returns whether a file continues this log after a log rotation, without a restart. `record` is the file's first
 * record.
 */
export function continuesLog({ sid, first, last, until, exit }: ServerLog, record: LogRecord): boolean {
  const { file, ms } = record;
  if (sid !== record.sid || exit || beginsProcess(record)) return false;
  const isLater = ms > (first.ms ?? ms) && ms >= until - outOfOrderMs;
  return isLater && file !== last.file && rolledLogStem(file) === rolledLogStem(last.file);
}

/**
 * Returns whether a log record only repeats the state that the server is already known to be in.
 *
 * After a log rotation, the new file does not say which state the server is in. The parser guesses the state and adds a
 * record for it. That record must not count as a state change.
 */
export function repeatsPreviousFile({ entry, file }: LogRecord, { state, first }: ServerLog): boolean {
  if (entry.kind === "state") return entry.isInferred === true && entry.state === state;
  return entry.kind === "look" && entry.isInferred === true && state === "LOOKING" && first.file !== file;
}
