import type { LogRecord } from "../model/record.ts";

/** A record in the merged timeline of all servers. */
export interface TimedRecord {
  readonly record: LogRecord;
  /** The time in ms since 1970 (UTC), corrected for clock skew. */
  readonly ms: number;
  /**
   * 0 if the record comes from the server's real log. If other logs use the same sid at the same time, their records
   * get 1, 2 and so on.
   */
  readonly claimant: number;
  /** The servers that this record shows to have died. Their logs end or restart at this point. */
  readonly died?: readonly number[];
}
