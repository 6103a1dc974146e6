import type { StepEvent } from "../format/events.ts";
import type { AnyEvent } from "../format/non-zookeeper-event-types.ts";

/**
 * Measures the elapsed time of a trace, without idle periods.
 *
 * After each scenario step, the simulation idles to confirm that the cluster is stable. That takes longer for some
 * protocols than for others, so it is left out. The time of a `wait` step does count.
 */
export class ActiveTimeClock {
  #now = 0;
  /** The latest trace timestamp that the clock has advanced to, in ms. */
  #lastTimestamp = 0;
  /** The trace timestamp at which the current `wait` step ends. Up to then, the clock runs even if nothing happens. */
  #waitUntil = 0;

  /** The elapsed time so far in ms, without the idle period at the end of each scenario step. */
  get now(): number {
    return this.#now;
  }

  /**
   * Advances the clock to an event. No time passes for simultaneous or out-of-order events.
   *
   * @returns the ms since the previous event, without any idle period at the end of a scenario step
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
