import type { LogRecord } from "../model/log-record-types.ts";

/** A record in the merged timeline of all servers. */
export interface TimedRecord {
  readonly record: LogRecord;
  /** The time of the log record in ms since 1970 (UTC), corrected for differences between the servers' clocks. */
  readonly ms: number;
  /** Normally 0. It is 1 or higher if a second process that uses the same sid at the same time wrote the record. */
  readonly processNumber: number;
  /** The sids of the servers that this log record shows to be dead, for example by a refused connection. */
  readonly died?: readonly number[];
}

/**
 * Returns the least time that can have passed between two log records of one server, in ms.
 *
 * A busy server writes some lines out of timestamp order. The merged timeline moves such lines forward, which can make
 * a gap look longer than it was. So the timestamps in the lines are compared too.
 */
export function minElapsedMs(earlier: TimedRecord, later: TimedRecord): number {
  return Math.min(later.ms - earlier.ms, later.record.ms - earlier.record.ms);
}
