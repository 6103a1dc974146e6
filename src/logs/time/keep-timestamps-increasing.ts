/**
 * The log lines of one process can be out of time order by up to this many ms, because its threads log concurrently.
 */
export const outOfOrderMs = 1000;

/** Adjusts the times of one log so that they never decrease, even if the server's clock was set back. */
export class MonotonicClock {
  /** The time of the previous log record in ms, as returned by `next`. The caller must store it here. */
  last = Number.NEGATIVE_INFINITY;
  /** The total ms by which the server's clock was set back. It is added to all later timestamps. */
  setBackMs = 0;
  readonly #slackMs: number;

  /** @param slackMs a backward jump of up to this many ms does not count as a clock change */
  constructor(slackMs = outOfOrderMs) {
    this.#slackMs = slackMs;
  }

  /** Returns a log record's time in ms, adjusted so that it is never earlier than the previous record's. */
  next(ms: number): number {
    const steady = ms + this.setBackMs;
    if (steady < this.last - this.#slackMs) this.setBackMs += this.last - steady;
    return Math.max(steady, this.last);
  }
}
