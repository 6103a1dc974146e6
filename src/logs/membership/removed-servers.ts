/**
 * Detects servers that stop after a reconfiguration. A reconfiguration closes all election connections until the next
 * election, so only the leader notices when a server stops.
 */

import type { LogRecord } from "../model/record.ts";
import type { OrderedRecord } from "../timeline/sort-by-time.ts";

/**
 * How long the logs must continue after the leader loses a learner, in ms, for that learner to count as stopped.
 * Otherwise all servers may just be shutting down.
 */
export const minSurvivalMs = 3000;

/** Drops a log's "closing socket to learner" records up to its first reconfiguration. */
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
 * Finds learners that stopped: the leader closed their connection, and their process is never seen again. Returns their
 * sids, keyed by the leader's log record.
 */
export function findDepartures(records: readonly OrderedRecord[]): Map<LogRecord, number> {
  const endMs = records.at(-1)?.ms ?? 0;
  const found = new Map<LogRecord, number>();
  /**
   * By sid: true if the server is active later in the logs without restarting first. The records are scanned backwards.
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
