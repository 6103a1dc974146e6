import type { StepEvent } from "../format/events.ts";
import type { AnyEvent } from "../format/protocol-events.ts";

/**
 * Measures the elapsed time of a trace, excluding the quiet period at the end of each step.
 *
 * Between a step's last event and `settled`, the simulation only confirms that nothing more happens, and that takes a
 * different time in each protocol. The time of a `wait` step does count.
 */
export class ActiveTimeClock {
  #now = 0;
  /** The trace time up to which the clock has counted. */
  #counted = 0;
  /** The time at which the current step's `wait` ends. */
  #waitUntil = 0;

  /** The active time so far, in ms. */
  get now(): number {
    return this.#now;
  }

  /**
   * Advances the clock to an event. No time passes for simultaneous or out-of-order events.
   *
   * @returns the active time in ms since the previous event
   */
  add(event: AnyEvent): number {
    const { t, type } = event;
    const passed = this.to(type === "settled" ? Math.min(t, this.#waitUntil) : t);
    if (type === "settled") this.#counted = t;
    if (type === "step") {
      const { wait } = (event as StepEvent).action;
      this.#waitUntil = t + (typeof wait === "number" ? wait : 0);
    }
    return passed;
  }

  /** Advances the clock to trace time `t`, such as the end of the trace, and returns the elapsed ms. */
  to(t: number): number {
    const passed = Math.max(0, t - this.#counted);
    this.#counted = Math.max(t, this.#counted);
    this.#now += passed;
    return passed;
  }
}
