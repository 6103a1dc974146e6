import type { LogRecord } from "../model/log-record-types.ts";
import { MonotonicClock } from "../time/keep-timestamps-increasing.ts";

/** A record with its time in ms since 1970, corrected for clock skew. */
export interface OrderedRecord {
  readonly record: LogRecord;
  readonly ms: number;
}

/** `aheadMs` returns how far a server's clock is ahead. */
export function sortByTime(records: readonly LogRecord[], aheadMs: (sid: number) => number): OrderedRecord[] {
  // Keep each server's records in line order, even if its clock was set back.
  const clocks = new Map<number, MonotonicClock>();
  const timed = records.flatMap((record) => {
    const { sid, stream } = record;
    if (sid < 0) return [];
    const clock = clocks.get(stream) ?? new MonotonicClock();
    clocks.set(stream, clock);
    clock.last = clock.next(record.ms - aheadMs(sid));
    return [{ record, ms: clock.last }];
  });
  return timed.sort((a, b) => a.ms - b.ms);
}
