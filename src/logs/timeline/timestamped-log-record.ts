import type { LogRecord } from "../model/log-record-types.ts";

/** A record in the merged timeline of all servers. */
export interface TimedRecord {
  readonly record: LogRecord;
  /** The time of the log record in ms since 1970 (UTC), corrected for differences between the servers' clocks. */
  readonly ms: number;
  /**
   * Identifies the process that wrote the log record. Normally 0. If two logs with the same sid overlap in time, they
   * come from different processes, and the extra process gets 1 or higher.
   */
  readonly processNumber: number;
  /** The sids of the servers that this log record shows to be dead, for example by a refused connection. */
  readonly died?: readonly number[];
}

/**
 * Returns the shortest time that can have passed between two log records of one server, in ms.
 *
 * Each record has two times: `record.ms` from its log line, and `ms` in the merged timeline of all servers. The
 * timeline delays lines that were logged out of order, which can exaggerate a gap. So the smaller of the two gaps is
 * used.
 */
export function minElapsedMs(earlier: TimedRecord, later: TimedRecord): number {
  return Math.min(later.ms - earlier.ms, later.record.ms - earlier.record.ms);
}
