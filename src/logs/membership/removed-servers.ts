/**
 * Normally, a broken election connection shows that a peer has stopped. But a reconfiguration closes all of them, so
 * afterwards the leader's log must show who stops.
 */

import type { LogRecord } from "../model/log-record-types.ts";
import type { OrderedRecord } from "../timeline/sort-by-time.ts";

/** If all logs end sooner than this after a disconnection, the whole ensemble may have been shut down. */
export const minSurvivalMs = 3000;

/**
 * Drops the leader's "closing socket to learner" records before the first reconfiguration, where they are not needed.
 */
export async function* filterDepartureRecords(batches: AsyncGenerator<LogRecord[]>): AsyncGenerator<LogRecord[]> {
  let hasReconfigured = false;
  for await (const records of batches) {
    yield records.filter((record) => {
      hasReconfigured ||= record.entry.kind === "reconfigured";
      return hasReconfigured || closedLearnerOf(record) === undefined;
    });
  }
}

/**
 * A learner has stopped if the leader disconnects it, and it shows no more activity until a restart. Returns each such
 * sid by the leader's record.
 */
export function findDepartures(records: readonly OrderedRecord[]): Map<LogRecord, number> {
  const endMs = records.at(-1)?.ms ?? 0;
  const found = new Map<LogRecord, number>();
  /** Whether each server's process is still running after the current record. A restart does not count. */
  const isActiveLater = new Map<number, boolean>();
  for (const { record, ms } of records.toReversed()) {
    const { sid, entry } = record;
    const closedSid = closedLearnerOf(record);
    if (closedSid !== undefined && !isActiveLater.get(closedSid) && endMs - ms >= minSurvivalMs)
      found.set(record, closedSid);
    isActiveLater.set(sid, entry.kind !== "start");
    if (entry.kind === "notification") isActiveLater.set(entry.from, true);
    if (entry.kind === "learner") isActiveLater.set(entry.sid, true);
  }
  return found;
}

function closedLearnerOf({ entry }: LogRecord): number | undefined {
  return entry.kind === "failure" && entry.signature === "learner-closed" ? Number(entry.args["id"]) : undefined;
}
