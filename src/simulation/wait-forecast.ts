/** Minimum count in a sample. The rate of a smaller sample depends too much on randomness. */
const minSample = 20_000;
/** A forecast must exceed the limit by this factor, so that a run just below the limit is never refused. */
const safetyFactor = 1.05;
/** A cluster that keeps changing is sampled only after this many quiet periods, and for as many. */
const periodsOfUnrest = 50;

interface Sample {
  readonly startMs: number;
  readonly startCount: number;
}

/**
 * Predicts whether a count, such as the number of events, will exceed its limit before a `wait` or `for` ends.
 * Nothing disturbs a cluster during a wait, so it soon repeats itself at a steady rate: heartbeats, or elections that fail.
 * The prediction uses only virtual time and counts, so it is the same on every machine.
 */
export class WaitForecast {
  readonly #endMs: number;
  readonly #quietMs: number;
  readonly #limit: number;
  readonly #warmUpEndMs: number;
  /** This sample restarts whenever something new happens. */
  #sinceNews: Sample | undefined;
  /** Covers a cluster that never becomes quiet, such as one that keeps losing its leader on a lossy network. */
  #sinceWarmUp: Sample | undefined;

  /** @param quietMs the time without new events after which the protocol only repeats itself */
  constructor(startMs: number, endMs: number, quietMs: number, limit: number) {
    this.#endMs = endMs;
    this.#quietMs = quietMs;
    this.#limit = limit;
    this.#warmUpEndMs = startMs + periodsOfUnrest * quietMs;
  }

  /**
   * Records the count at a virtual time, and returns whether it will exceed the limit.
   *
   * @param lastNewsMs when something last happened that was not a repetition
   */
  exceedsLimit(nowMs: number, count: number, lastNewsMs: number): boolean {
    if (!this.#sinceNews || this.#sinceNews.startMs < lastNewsMs)
      this.#sinceNews = { startMs: nowMs, startCount: count };
    if (nowMs >= this.#warmUpEndMs) this.#sinceWarmUp ??= { startMs: nowMs, startCount: count };
    return (
      this.#predictsExcess(this.#sinceNews, this.#quietMs, nowMs, count) ||
      this.#predictsExcess(this.#sinceWarmUp, periodsOfUnrest * this.#quietMs, nowMs, count)
    );
  }

  #predictsExcess(sample: Sample | undefined, minSpanMs: number, nowMs: number, count: number): boolean {
    if (!sample) return false;
    const spanMs = nowMs - sample.startMs;
    const counted = count - sample.startCount;
    if (spanMs < minSpanMs || counted < minSample) return false;
    // The sample may end just after a burst. Adding one period gives a rate that is too low rather than too high.
    const rate = counted / (spanMs + this.#quietMs);
    return count + rate * (this.#endMs - nowMs) > safetyFactor * this.#limit;
  }
}
