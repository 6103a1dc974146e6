/** The event rate is estimated only after this many events. A smaller sample varies too much. */
const minSample = 20_000;
/**
 * A simulation is aborted early if it is predicted to produce too many events. The prediction is not exact, so it must
 * exceed the maximum by 5%.
 */
const safetyFactor = 1.05;
/**
 * How long to simulate before measuring the event rate of a cluster that keeps changing. The unit is `quietMs`: the
 * time without a change after which a cluster counts as stable.
 */
const quietPeriodsBeforeSampling = 50;

interface Sample {
  readonly startMs: number;
  readonly startCount: number;
}

/**
 * Predicts whether a scenario's long `wait` step will produce too many events, so that it can be aborted early.
 *
 * Events such as heartbeats repeat at a steady rate, so a short sample is enough. The rate is measured in virtual time,
 * which gives the same prediction on every machine.
 */
export class WaitForecast {
  readonly #endMs: number;
  readonly #quietMs: number;
  readonly #limit: number;
  readonly #warmUpEndMs: number;
  /**
   * The starting point for measuring events per ms in a stable cluster. It is reset whenever the cluster's state
   * changes.
   */
  #sinceLastChange: Sample | undefined;
  /**
   * The time and the event count when the simulation reached `#warmUpEndMs`. If the cluster never becomes stable, its
   * event rate is measured from here.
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
   * Predicts the total number of events at the end of a `wait` step. Returns true if that total clearly exceeds the
   * `limit` given to the constructor. Returns false while there are too few events for a prediction.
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
    // Calculate the events per ms. Adding `quietMs` to the measured time keeps a short burst from inflating the rate.
    const rate = counted / (spanMs + this.#quietMs);
    return count + rate * (this.#endMs - nowMs) > safetyFactor * this.#limit;
  }
}
