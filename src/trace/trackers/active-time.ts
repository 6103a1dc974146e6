import type { StepEvent } from "../format/events.ts";
import type { AnyEvent } from "../format/protocol-events.ts";

/**
 * Counts the time of a trace without the quiet end of each step.
 *
 * The time between a step's last event and `settled` is no part of the story: in it a simulation only makes sure that
 * nothing more comes, each protocol for as long as it must. What a `wait` step lets pass counts.
 */
export class ActiveTimeClock {
  #now = 0;
  /** Up to when, in the trace's own time, everything is counted. */
  #counted = 0;
  /** When the `wait` of this step is over. */
  #waitUntil = 0;

  /** Counted so far, in ms. */
  get now(): number {
    return this.#now;
  }

  /**
   * Goes on to an event; to those that come at the same moment, or out of order, no time passes.
   *
   * @returns the ms that have passed since the last one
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

  /** Goes on to that time of the trace: its end, say. Returns the ms that have passed. */
  to(t: number): number {
    const passed = Math.max(0, t - this.#counted);
    this.#counted = Math.max(t, this.#counted);
    this.#now += passed;
    return passed;
  }
}
