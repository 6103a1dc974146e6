import type { LogRecord } from "../model/log-record-types.ts";

export interface TimedRecord {
  readonly record: LogRecord;
  /** In ms since 1970 (UTC), corrected for clock skew. */
  readonly ms: number;
  /** Normally 0. If two logs with the same sid overlap in time, the extra process gets 1 or higher. */
  readonly processNumber: number;
  /** The servers that this record shows to be dead, for example by a refused connection. */
  readonly died?: readonly number[];
}

/**
 * The timeline delays lines that were logged out of order, which can exaggerate a gap. So this takes the smaller of the
 * gap in the timeline and the gap in the log.
 */
export function minElapsedMs(earlier: TimedRecord, later: TimedRecord): number {
  return Math.min(later.ms - earlier.ms, later.record.ms - earlier.record.ms);
}
