/** Lines of one process stand a little out of order, for its threads write at once. */
export const outOfOrderMs = 1000;

/** The times of one log as if its clock had never been put back. */
export class MonotonicClock {
  /** Time of the last record taken. */
  last = Number.NEGATIVE_INFINITY;
  /** What is added since the clock was put back. */
  putBackMs = 0;
  readonly #slackMs: number;

  /** @param slackMs how far its lines may be out of order */
  constructor(slackMs = outOfOrderMs) {
    this.#slackMs = slackMs;
  }

  /** When the next record was written: never before the one that it follows. */
  next(ms: number): number {
    const steady = ms + this.putBackMs;
    if (steady < this.last - this.#slackMs) this.putBackMs += this.last - steady;
    return Math.max(steady, this.last);
  }
}
