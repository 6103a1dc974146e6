/**
 * Detects servers that stop after a reconfiguration. A reconfiguration closes all election connections until the next
 * election, so only the leader notices when a server stops.
 */

import type { LogRecord } from "../model/record.ts";
import type { OrderedRecord } from "../timeline/sort-by-time.ts";

/**
 * A learner counts as stopped only if the logs continue for this many ms after the leader loses it. If the logs end
 * sooner, the whole ensemble may just be shutting down.
 */
export const minSurvivalMs = 3000;

/**
 * Removes the "closing socket to learner" records that come before a log's first reconfiguration. Such records are
 * needed only after a reconfiguration, to detect servers that stop.
 */
export async function* filterDepartureRecords(batches: AsyncGenerator<LogRecord[]>): AsyncGenerator<LogRecord[]> {
  let isChanged = false;
  for await (const records of batches) {
    yield records.filter((record) => {
      isChanged ||= record.entry.kind === "reconfigured";
      return isChanged || closedLearnerOf(record) === undefined;
    });
  }
}

/**
 * Finds the learners that stopped running. A learner has stopped if the leader closed its connection and the learner's
 * process never appears again. Returns a map from the leader's log record to the learner's sid.
 */
export function findDepartures(records: readonly OrderedRecord[]): Map<LogRecord, number> {
  const endMs = records.at(-1)?.ms ?? 0;
  const found = new Map<LogRecord, number>();
  /**
   * Maps each sid to whether the server's current process appears again later in the logs. The loop below fills it by
   * scanning the records backwards.
   */
  const goesOn = new Map<number, boolean>();
  for (const { record, ms } of records.toReversed()) {
    const { sid, entry } = record;
    const left = closedLearnerOf(record);
    if (left !== undefined && !goesOn.get(left) && endMs - ms >= minSurvivalMs) found.set(record, left);
    goesOn.set(sid, entry.kind !== "start");
    if (entry.kind === "notification") goesOn.set(entry.from, true);
    if (entry.kind === "learner") goesOn.set(entry.sid, true);
  }
  return found;
}

function closedLearnerOf({ entry }: LogRecord): number | undefined {
  return entry.kind === "failure" && entry.signature === "learner-closed" ? Number(entry.args["id"]) : undefined;
}
