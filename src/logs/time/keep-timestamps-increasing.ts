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
