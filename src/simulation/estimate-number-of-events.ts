/** The event rate is estimated only after this many events. A smaller sample varies too much. */
const minSample = 20_000;
/** Allows for prediction error: a run is refused only if its predicted event count is 5% over the limit. */
const safetyFactor = 1.05;
/**
 * If a simulated cluster never settles, its event rate is sampled after this many periods of `quietMs`. The sample
 * lasts at least as long.
 */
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
  /** The time and event count at the cluster's last state change. The event rate is normally measured from there. */
  #sinceLastChange: Sample | undefined;
  /**
   * The sample (start time and event count) that begins after the simulation's warm-up. It gives the event rate of a
   * cluster that never settles, for example because it keeps losing its leader.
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
    // Estimate the events per ms. Adding `quietMs` to the duration keeps a short burst of events from inflating the
    // rate.
    const rate = counted / (spanMs + this.#quietMs);
    return count + rate * (this.#endMs - nowMs) > safetyFactor * this.#limit;
  }
}
