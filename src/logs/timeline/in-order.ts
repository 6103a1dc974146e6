import type { LogRecord } from "../model/record.ts";
import { MonotonicClock } from "../time/monotonic-clock.ts";

/** A record with its time in ms since 1970, by one clock for all servers. */
export interface OrderedRecord {
  readonly record: LogRecord;
  readonly ms: number;
}

/**
 * Records of all servers in the order of time.
 *
 * @param aheadMs how far the clock of a server is ahead
 */
export function sortByTime(records: readonly LogRecord[], aheadMs: (sid: number) => number): OrderedRecord[] {
  // A clock that is put back does not put later lines before earlier ones.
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
