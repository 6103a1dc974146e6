/** Logs that were rolled while their server ran: `zookeeper.log.1` and `zookeeper.log` are one log. */

import { isBeforeStart } from "../logs/messages/startup-errors.ts";
import type { LogRecord } from "../logs/model/record.ts";
import { outOfOrderMs } from "../logs/time/monotonic-clock.ts";
import type { ServerLog } from "./evidence/server-log/server-log.ts";

/** The name of a log without the number or date of one of its pieces, and without what packing adds. */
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

/** Whether the first record of a file is the next of the same process in that log. */
export function continuesLog({ sid, first, last, until, exit }: ServerLog, record: LogRecord): boolean {
  const { file, ms } = record;
  if (sid !== record.sid || exit || beginsProcess(record)) return false;
  const isLater = ms > (first.ms ?? ms) && ms >= until - outOfOrderMs;
  return isLater && file !== last.file && rolledLogStem(file) === rolledLogStem(last.file);
}

/** Whether a record is only concluded from the votes with which a piece begins, and the piece before has said it. */
export function repeatsPreviousFile({ entry, file }: LogRecord, { state, first }: ServerLog): boolean {
  if (entry.kind === "state") return entry.isUnsaid === true && entry.state === state;
  return entry.kind === "look" && entry.isUnsaid === true && state === "LOOKING" && first.file !== file;
}
