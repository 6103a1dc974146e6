/** Minimum number of events to observe before extrapolating their rate. With fewer, the rate is too random. */
const minSample = 20_000;
/** Allows for prediction error: a run is refused only if its predicted event count is 5% over the limit. */
const safetyFactor = 1.05;
/**
 * The length of the warm-up, in multiples of `quietMs`, before the event rate of a cluster that never settles is
 * measured. The measurement lasts at least as long.
 */
const quietPeriodsBeforeSampling = 50;

interface Sample {
  readonly startMs: number;
  readonly startCount: number;
}

/**
 * Predicts whether a long simulated wait will produce too many events. During a wait, events such as heartbeats repeat
 * at a steady rate, so a short sample is enough. Only virtual time is used, so every machine predicts the same.
 */
export class WaitForecast {
  readonly #endMs: number;
  readonly #quietMs: number;
  readonly #limit: number;
  readonly #warmUpEndMs: number;
  /** The time and event count at the cluster's last state change. The event rate is measured from there. */
  #sinceLastChange: Sample | undefined;
  /**
   * The time and event count at the end of a fixed warm-up. The event rate is also measured from there, because some
   * clusters never stop changing. An example is one that keeps losing its leader.
   */
  #sinceWarmUp: Sample | undefined;

  /** @param quietMs the time without a state change after which the cluster counts as settled */
  constructor(startMs: number, endMs: number, quietMs: number, limit: number) {
    this.#endMs = endMs;
    this.#quietMs = quietMs;
    this.#limit = limit;
    this.#warmUpEndMs = startMs + quietPeriodsBeforeSampling * quietMs;
  }

  /**
   * Records the event count at virtual time `nowMs`. Returns true if it will probably exceed the limit during the wait.
   *
   * @param lastChangeMs the time of the cluster's last state change; heartbeats do not count
   */
  exceedsLimit(nowMs: number, count: number, lastChangeMs: number): boolean {
    if (!this.#sinceLastChange || this.#sinceLastChange.startMs < lastChangeMs)
      this.#sinceLastChange = { startMs: nowMs, startCount: count };
    if (nowMs >= this.#warmUpEndMs) this.#sinceWarmUp ??= { startMs: nowMs, startCount: count };
    return (
      this.#predictsExcess(this.#sinceLastChange, this.#quietMs, nowMs, count) ||
      this.#predictsExcess(this.#sinceWarmUp, quietPeriodsBeforeSampling * this.#quietMs, nowMs, count)
    );
  }

  #predictsExcess(sample: Sample | undefined, minSpanMs: number, nowMs: number, count: number): boolean {
    if (!sample) return false;
    const spanMs = nowMs - sample.startMs;
    const counted = count - sample.startCount;
    if (spanMs < minSpanMs || counted < minSample) return false;
    // A sample that ends just after a burst of events overstates the rate. Adding `quietMs` keeps the estimate low.
    const rate = counted / (spanMs + this.#quietMs);
    return count + rate * (this.#endMs - nowMs) > safetyFactor * this.#limit;
  }
}
