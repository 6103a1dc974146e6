/** How far one process's lines can be out of order, in ms, because its threads log concurrently. */
export const outOfOrderMs = 1000;

/** Adjusts the times of one log so that they never decrease, even if the server's clock was set back. */
export class MonotonicClock {
  /** The time of the log's last record in ms, adjusted so that it never decreases. */
  last = Number.NEGATIVE_INFINITY;
  /** The number of ms added to the log's timestamps to compensate for the server's clock being set back. */
  putBackMs = 0;
  readonly #slackMs: number;

  /** @param slackMs how far lines may be out of order without counting as a clock change */
  constructor(slackMs = outOfOrderMs) {
    this.#slackMs = slackMs;
  }

  /** Returns the adjusted time of the next record, which is never before `last`. */
  next(ms: number): number {
    const steady = ms + this.putBackMs;
    if (steady < this.last - this.#slackMs) this.putBackMs += this.last - steady;
    return Math.max(steady, this.last);
  }
}
