/**
 * Uses the leader's log to detect servers that shut down in a reconfigured ensemble.
 * Normally, a broken election connection shows that a peer has stopped. That does not work here, because a
 * reconfiguration closes all election connections.
 */

import type { LogRecord } from "../model/log-record-types.ts";
import type { OrderedRecord } from "../timeline/sort-by-time.ts";

/**
 * A disconnected server counts as stopped only if the other servers keep logging for this many ms. If all logs end
 * sooner, the whole ensemble may have been shut down.
 */
export const minSurvivalMs = 3000;

/**
 * Removes the leader's "closing socket to learner" log records up to the first reconfiguration. These records are used
 * only to detect servers that stop after a reconfiguration.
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
 * Finds the followers and observers that stopped. The sign is that the leader disconnects a server, and the logs then
 * show no more activity from that server until a restart.
 *
 * @returns a map from the leader's log record about the disconnection to the sid of the stopped server
 */
export function findDepartures(records: readonly OrderedRecord[]): Map<LogRecord, number> {
  const endMs = records.at(-1)?.ms ?? 0;
  const found = new Map<LogRecord, number>();
  /**
   * For each sid, true if the server's process is still running after the current record. Activity that follows a
   * restart does not count. The loop below goes backwards in time to fill this in.
   */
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
