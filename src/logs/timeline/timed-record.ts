import type { LogRecord } from "../model/record.ts";

/** A record in the merged timeline of all servers. */
export interface TimedRecord {
  readonly record: LogRecord;
  /** The time in ms since 1970 (UTC), corrected for clock skew. */
  readonly ms: number;
  /**
   * Distinguishes processes that use the same sid at the same time. It is normally 0. Records from a second or third
   * log with that sid get 1, 2 and so on.
   */
  readonly claimant: number;
  /** The sids of the servers whose death this log record reveals, for example through a refused connection. */
  readonly died?: readonly number[];
}
