/** A smaller sample of events varies too much. */
const minSample = 20_000;
/** The prediction is not exact, so it must exceed the limit by 5%. */
const safetyFactor = 1.05;
/** How long to wait before measuring a cluster that keeps changing, in units of `quietMs`. */
const quietPeriodsBeforeSampling = 50;

interface Sample {
  readonly startMs: number;
  readonly startCount: number;
}

/**
 * Predicts whether a long `wait` step will produce too many events, so that it can be aborted early. Heartbeats repeat
 * at a steady rate, so a short sample is enough. Virtual time gives the same prediction on every machine.
 */
export class WaitForecast {
  readonly #endMs: number;
  readonly #quietMs: number;
  readonly #limit: number;
  readonly #warmUpEndMs: number;
  #sinceLastChange: Sample | undefined;
  /** Used if the cluster never becomes stable. */
  #sinceWarmUp: Sample | undefined;

  /** @param quietMs the time without a state change after which the cluster counts as settled */
  constructor(startMs: number, endMs: number, quietMs: number, limit: number) {
    this.#endMs = endMs;
    this.#quietMs = quietMs;
    this.#limit = limit;
    this.#warmUpEndMs = startMs + quietPeriodsBeforeSampling * quietMs;
  }

  /**
   * `count` is the number of events so far. Heartbeats do not count as a change. False while the sample is too small.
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
    // Adding `quietMs` keeps a short burst from inflating the rate.
    const rate = counted / (spanMs + this.#quietMs);
    return count + rate * (this.#endMs - nowMs) > safetyFactor * this.#limit;
  }
}
