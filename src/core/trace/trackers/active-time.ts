import type { StepEvent } from "../format/events.ts";
import type { AnyEvent } from "../format/protocol-events.ts";
import { parseStep } from "../parse-step.ts";

/**
 * Measures time without the simulation's idle time. After each step, the simulation runs on to confirm that the cluster
 * is stable, for a time that differs between protocols. A `wait` step is not idle time.
 */
export class ActiveTimeClock {
  #now = 0;
  #lastTimestamp = 0;
  /** The end of the current `wait` step. Up to then, the clock runs even if nothing happens. */
  #waitUntil = 0;

  get now(): number {
    return this.#now;
  }

  /** Returns the active ms since the previous event. */
  add(event: AnyEvent): number {
    const { t, type } = event;
    const elapsed = this.advanceTo(type === "settled" ? Math.min(t, this.#waitUntil) : t);
    if (type === "settled") this.#lastTimestamp = t;
    if (type === "step") {
      const { waitMs } = parseStep((event as StepEvent).action);
      this.#waitUntil = t + (waitMs || 0);
    }
    return elapsed;
  }

  advanceTo(t: number): number {
    const elapsed = Math.max(0, t - this.#lastTimestamp);
    this.#lastTimestamp = Math.max(t, this.#lastTimestamp);
    this.#now += elapsed;
    return elapsed;
  }
}
