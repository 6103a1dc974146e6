/**
 * Detects from the leader's log which servers stop after a reconfiguration. Broken election connections cannot show
 * this, because a reconfiguration closes them anyway.
 */

import type { LogRecord } from "../model/log-record-types.ts";
import type { OrderedRecord } from "../timeline/sort-by-time.ts";

/** How long the logs must continue after a server disconnects, in ms, to rule out a shutdown of the whole ensemble. */
export const minSurvivalMs = 3000;

/**
 * Filters out the "closing socket to learner" log records that come before the first reconfiguration. Only later ones
 * are needed to detect stopped servers.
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
 * Finds the followers and observers that stopped. A server counts as stopped if the leader closed its connection and
 * its process never appears again.
 *
 * @returns a map from the leader's log record to the sid of the stopped server
 */
export function findDepartures(records: readonly OrderedRecord[]): Map<LogRecord, number> {
  const endMs = records.at(-1)?.ms ?? 0;
  const found = new Map<LogRecord, number>();
  /** For each sid, whether the same server process is still active after the current log record. */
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
