import type { LogRecord } from "../records.ts";

export interface TimedRecord {
  readonly record: LogRecord;
  /** In ms since 1970 (UTC), corrected for clock skew. */
  readonly ms: number;
  /** Normally 0. If two logs with the same sid overlap in time, the extra process gets 1 or higher. */
  readonly processNumber: number;
  /** The servers that this record shows to be dead, for example by a refused connection. */
  readonly died?: readonly number[];
  /**
   * The servers that all refuse this starting server, and log nothing more. Either they stopped together, or they are
   * idle, and a firewall or a wrong address is in the way.
   */
  readonly unresponsive?: readonly number[];
  /**
   * The servers without a log that refuse connections by now, although no running server has seen them end. Either they
   * are down, or the addresses that their peers use are wrong.
   */
  readonly refusing?: readonly number[] | undefined;
}

/**
 * The timeline delays lines that were logged out of order, which can exaggerate a gap. So this takes the smaller of the
 * gap in the timeline and the gap in the log.
 */
export function minElapsedMs(earlier: TimedRecord, later: TimedRecord): number {
  return Math.min(later.ms - earlier.ms, later.record.ms - earlier.record.ms);
}

/** The threads of one process log out of order by up to this many ms. */
export const outOfOrderMs = 1000;

/** Adjusts the times of one log so that they never decrease, even if the server's clock was set back. */
export class MonotonicClock {
  /** The caller must store the result of `next` here. */
  last = Number.NEGATIVE_INFINITY;
  /** How far the server's clock was set back in total. It is added to all later timestamps. */
  setBackMs = 0;
  readonly #slackMs: number;

  /** @param slackMs a backward jump of up to this many ms does not count as a clock change */
  constructor(slackMs = outOfOrderMs) {
    this.#slackMs = slackMs;
  }

  next(ms: number): number {
    const steady = ms + this.setBackMs;
    if (steady < this.last - this.#slackMs) this.setBackMs += this.last - steady;
    return Math.max(steady, this.last);
  }
}

/** A record with its time in ms since 1970, corrected for clock skew. */
export interface OrderedRecord {
  readonly record: LogRecord;
  readonly ms: number;
}

/** `aheadMs` returns how far a server's clock is ahead. */
export function sortByTime(records: readonly LogRecord[], aheadMs = (_sid: number) => 0): OrderedRecord[] {
  // Keep each server's records in line order, even if its clock was set back.
  const clocks = new Map<number, MonotonicClock>();
  const timed = records.map((record) => {
    const { sid, stream } = record;
    const clock = clocks.get(stream) ?? new MonotonicClock();
    clocks.set(stream, clock);
    clock.last = clock.next(record.ms - aheadMs(sid));
    return { record, ms: clock.last };
  });
  return timed.sort((a, b) => a.ms - b.ms);
}
