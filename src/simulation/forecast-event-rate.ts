/** Minimum number of events to observe before extrapolating their rate. With fewer, the rate is too random. */
const minSample = 20_000;
/**
 * A run is refused only if its predicted event count exceeds the limit by this factor, to allow for prediction error.
 */
const safetyFactor = 1.05;
/**
 * The warm-up time before measuring the event rate of a cluster that never becomes quiet, as a multiple of the
 * protocol's `quietMs`. The measurement must then last at least as long again.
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

  /**
   * @param quietMs how long the cluster must stay unchanged, in ms, before it is assumed to produce only routine events
   * such as heartbeats
   */
  constructor(startMs: number, endMs: number, quietMs: number, limit: number) {
    this.#endMs = endMs;
    this.#quietMs = quietMs;
    this.#limit = limit;
    this.#warmUpEndMs = startMs + quietPeriodsBeforeSampling * quietMs;
  }

  /**
   * Records the event count at virtual time `nowMs`. Returns whether the count is predicted to exceed the limit before
   * the wait ends.
   *
   * @param lastNewsMs the time of the last real change in the cluster, as opposed to a routine event such as a
   * heartbeat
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
    // Events come in bursts, so a sample that ends just after a burst overstates the rate. Add `quietMs` to the
    // sample's duration to keep the estimate low.
    const rate = counted / (spanMs + this.#quietMs);
    return count + rate * (this.#endMs - nowMs) > safetyFactor * this.#limit;
  }
}
