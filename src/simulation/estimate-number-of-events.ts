/** The event rate is estimated only after this many events. A smaller sample varies too much. */
const minSample = 20_000;
/** Allows for prediction error: a run is refused only if its predicted event count is 5% over the limit. */
const safetyFactor = 1.05;
/** Length of the warm-up before a simulation's event rate is measured, in multiples of the cluster's settling time. */
const quietPeriodsBeforeSampling = 50;

interface Sample {
  readonly startMs: number;
  readonly startCount: number;
}

/**
 * Predicts whether a long simulated wait will produce too many events. Heartbeats and similar events repeat at a steady
 * rate, so a short sample is enough. The prediction does not depend on the machine's speed.
 */
export class WaitForecast {
  readonly #endMs: number;
  readonly #quietMs: number;
  readonly #limit: number;
  readonly #warmUpEndMs: number;
  /** The time and event count at the simulated cluster's last state change, for measuring the event rate. */
  #sinceLastChange: Sample | undefined;
  /**
   * The time and event count after the simulation's warm-up, for measuring the event rate if the cluster never settles.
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
   * Returns true if the number of events will probably exceed the limit before the wait ends.
   *
   * @param count the number of events up to virtual time `nowMs`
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
    // Events per ms. The duration is padded so that a short burst does not inflate the rate.
    const rate = counted / (spanMs + this.#quietMs);
    return count + rate * (this.#endMs - nowMs) > safetyFactor * this.#limit;
  }
}
