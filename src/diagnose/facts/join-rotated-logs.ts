import { isBeforeStart } from "../../logs/patterns/startup-errors.ts";
import type { LogRecord } from "../../logs/records.ts";
import { outOfOrderMs } from "../../logs/timeline/timed-record.ts";
import type { ServerLog } from "../evidence/server-log/server-log-summary.ts";

/** `zookeeper.log.1.gz` gives `zookeeper.log`. */
export function rolledLogStem(file: string): string {
  return file
    .replace(/\.gz$/, "")
    .replace(/(?<=\.(?:log|out))[.-][\d._-]+$/, "")
    .replace(/[-_.]\d{4}-?\d\d-?\d\d(?:[-_.]\d+)*(?=\.(?:log|out)$)/, "");
}

export function beginsProcess({ entry }: LogRecord): boolean {
  return entry.kind === "start" || isBeforeStart(entry);
}

/** Whether the file that starts with `record` continues this log after a rotation, without a restart. */
export function continuesLog({ sid, first, last, until, exit }: ServerLog, record: LogRecord): boolean {
  const { file, ms } = record;
  if (sid !== record.sid || exit || beginsProcess(record)) return false;
  const isLater = ms > (first.ms ?? ms) && ms >= until - outOfOrderMs;
  return isLater && file !== last.file && rolledLogStem(file) === rolledLogStem(last.file);
}

/** The parser infers a state at the start of a rotated file. That record must not count as a state change. */
export function repeatsPreviousFile({ entry, file }: LogRecord, { state, first }: ServerLog): boolean {
  if (entry.kind === "state") return entry.isInferred === true && entry.state === state;
  return entry.kind === "look" && entry.isInferred === true && state === "LOOKING" && first.file !== file;
}
