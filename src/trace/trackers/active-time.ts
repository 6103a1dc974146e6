import type { StepEvent } from "../format/events.ts";
import type { AnyEvent } from "../format/protocol-events.ts";

/**
 * A clock that measures the time in a trace, skipping the simulation's idle time.
 *
 * After each scenario step, the simulation runs on for a while to confirm that the cluster is stable. This idle time
 * differs between protocols, so counting it would distort the durations. An explicit `wait` step is not idle time.
 */
export class ActiveTimeClock {
  #now = 0;
  /** The latest trace timestamp that the clock has advanced to, in ms. */
  #lastTimestamp = 0;
  /** The trace timestamp at which the current `wait` step ends. Up to then, the clock runs even if nothing happens. */
  #waitUntil = 0;

  /**
   * The elapsed time so far, in ms. It excludes the time that the simulation spent only on confirming that the cluster
   * was stable.
   */
  get now(): number {
    return this.#now;
  }

  /**
   * Advances the clock to a trace event's timestamp. The clock never runs backwards.
   *
   * @returns the ms since the previous event, without the simulation's idle time at the end of a scenario step
   */
  add(event: AnyEvent): number {
    const { t, type } = event;
    const elapsed = this.advanceTo(type === "settled" ? Math.min(t, this.#waitUntil) : t);
    if (type === "settled") this.#lastTimestamp = t;
    if (type === "step") {
      const { wait } = (event as StepEvent).action;
      this.#waitUntil = t + (typeof wait === "number" ? wait : 0);
    }
    return elapsed;
  }

  /** Advances the clock to trace time `t`, such as the end of the trace, and returns the elapsed ms. */
  advanceTo(t: number): number {
    const elapsed = Math.max(0, t - this.#lastTimestamp);
    this.#lastTimestamp = Math.max(t, this.#lastTimestamp);
    this.#now += elapsed;
    return elapsed;
  }
}
