/** Minimum number of events to observe before extrapolating their rate. With fewer, the rate is too random. */
const minSample = 20_000;
/**
 * A run is refused only if its predicted event count exceeds the limit by this factor, to allow for prediction error.
 */
const safetyFactor = 1.05;
/**
 * If a cluster never stops changing, its event rate is measured only after this multiple of the protocol's `quietMs`
 * has passed, and over a span that is at least as long.
 */
const quietPeriodsBeforeSampling = 50;

interface Sample {
  readonly startMs: number;
  readonly startCount: number;
}

/**
 * Predicts whether a count, such as the number of events, will exceed its limit before a long simulated wait ends.
 * Nothing disturbs a cluster during a wait, so it soon repeats itself at a steady rate: heartbeats, or elections that
 * fail. The prediction uses only virtual time and counts, so it is the same on every machine.
 */
export class WaitForecast {
  readonly #endMs: number;
  readonly #quietMs: number;
  readonly #limit: number;
  readonly #warmUpEndMs: number;
  /**
   * The starting point (time and count) for measuring the event rate. It is reset whenever the cluster's state changes.
   */
  #sinceNews: Sample | undefined;
  /**
   * A second starting point (time and count) for measuring the event rate, which is never reset. It is needed for a
   * cluster that never becomes quiet, such as one that keeps losing its leader on a lossy network.
   */
  #sinceWarmUp: Sample | undefined;

  /** @param quietMs the time without new events after which the protocol only repeats itself */
  constructor(startMs: number, endMs: number, quietMs: number, limit: number) {
    this.#endMs = endMs;
    this.#quietMs = quietMs;
    this.#limit = limit;
    this.#warmUpEndMs = startMs + quietPeriodsBeforeSampling * quietMs;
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
      this.#predictsExcess(this.#sinceWarmUp, quietPeriodsBeforeSampling * this.#quietMs, nowMs, count)
    );
  }

  #predictsExcess(sample: Sample | undefined, minSpanMs: number, nowMs: number, count: number): boolean {
    if (!sample) return false;
    const spanMs = nowMs - sample.startMs;
    const counted = count - sample.startCount;
    if (spanMs < minSpanMs || counted < minSample) return false;
    // Underestimate the event rate by adding `quietMs` to the measured span, because the span may end just after a
    // burst.
    const rate = counted / (spanMs + this.#quietMs);
    return count + rate * (this.#endMs - nowMs) > safetyFactor * this.#limit;
  }
}
