/**
 * Servers that end after a reconfiguration. It ends all connections for elections, and until the next one nobody makes them anew: the
 * leader alone misses a server then.
 */

import type { LogRecord } from "../model/record.ts";
import type { OrderedRecord } from "../timeline/in-order.ts";

/** For how long others must go on, in ms: sooner than that all may be on their way down. */
export const minSurvivalMs = 3000;

/** The records of a log, without those that say of which server a leader closes the connection, up to its first reconfiguration. */
export async function* filterDepartureRecords(batches: AsyncGenerator<LogRecord[]>): AsyncGenerator<LogRecord[]> {
  let isChanged = false;
  for await (const records of batches) {
    yield records.filter((record) => {
      isChanged ||= record.entry.kind === "reconfigured";
      return isChanged || leftIn(record) === undefined;
    });
  }
}

/** Who ended, by the line on which its leader lost it: nothing more is heard of that process. */
export function findDepartures(records: readonly OrderedRecord[]): Map<LogRecord, number> {
  const endMs = records.at(-1)?.ms ?? 0;
  const found = new Map<LogRecord, number>();
  /** Whether the next that is heard of a server is from the same process. */
  const goesOn = new Map<number, boolean>();
  for (const { record, ms } of records.toReversed()) {
    const { sid, entry } = record;
    const left = leftIn(record);
    if (left !== undefined && !goesOn.get(left) && endMs - ms >= minSurvivalMs) found.set(record, left);
    goesOn.set(sid, entry.kind !== "start");
    if (entry.kind === "notification") goesOn.set(entry.from, true);
    if (entry.kind === "learner") goesOn.set(entry.sid, true);
  }
  return found;
}

function leftIn({ entry }: LogRecord): number | undefined {
  return entry.kind === "failure" && entry.signature === "learner-closed" ? Number(entry.args["id"]) : undefined;
}
