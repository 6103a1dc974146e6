import type { StepEvent } from "../trace/format/events.ts";
import type { AnyEvent } from "../trace/format/protocol-events.ts";
import { ActiveTimeClock } from "../trace/trackers/active-time.ts";
import { LeadershipTracker } from "../trace/trackers/leadership-tracker.ts";

/** Virtual time, in ms, since a leader was expected; of the quiet time at a step's end nothing is counted. */
export interface MeasuredTimes {
  /** Nobody led. */
  readonly withoutMs: number;
  /** The same, but only after somebody had led. */
  readonly lostMs: number;
  /** Two or more led. */
  readonly twoMs: number;
  /** What ended it, where that went on from one step into another. */
  readonly twoUntil: TwoLeadersUntil;
}

/**
 * How long two led at once: `end`, to the end of the run; a number, until something that step (the first is 1) did,
 * before which nothing had ended it; null, for as long as it took within a step, or never. The last time counts, but
 * `end` and a step go before null.
 */
export type TwoLeadersUntil = "end" | number | null;

/**
 * For how long nobody leads, or more than one server. A leader is expected from the beginning where there is one then,
 * else from the first start.
 */
export class LeadershipTimes {
  readonly #tracker: LeadershipTracker;
  readonly #clock = new ActiveTimeClock();
  #withoutMs = 0;
  #lostMs = 0;
  #led: boolean;
  #twoMs = 0;
  #twoUntil: TwoLeadersUntil = null;
  /** Two led when this step began, and have done so since. */
  #twoBefore = false;
  /** Of this step; the first is 1. */
  #step = 0;
  #vacant = false;

  /** @param leader the one that leads before the first event */
  constructor(leader: number | null) {
    this.#tracker = new LeadershipTracker(leader === null ? [] : [leader]);
    this.#led = leader !== null;
  }

  /** Whether nobody led at any time since a leader was expected. */
  get vacant(): boolean {
    return this.#vacant;
  }

  /** Who leads now, in sid order. */
  get leaders(): number[] {
    return this.#tracker.leaders;
  }

  add(event: AnyEvent): void {
    this.#pass(this.#clock.add(event));
    if (event.type === "step") this.#stepped(event as StepEvent);
    else if (event.type !== "state") return;
    this.#tracker.add(event);
    this.#look();
  }

  /** @param t when the trace ends */
  finish(t: number): MeasuredTimes {
    this.#pass(this.#clock.to(t));
    return {
      withoutMs: this.#withoutMs,
      lostMs: this.#lostMs,
      twoMs: this.#twoMs,
      twoUntil: this.#tracker.count > 1 ? "end" : this.#twoUntil,
    };
  }

  /** Takes note of who is left after something has changed. */
  #look(): void {
    if (this.#tracker.isVacant) this.#vacant = true;
    if (this.#tracker.count > 0) this.#led = true;
    if (this.#tracker.count > 1 || !this.#twoBefore) return;
    this.#twoBefore = false;
    this.#twoUntil = this.#step;
  }

  #stepped({ index }: StepEvent): void {
    this.#step = index + 1;
    this.#twoBefore = this.#tracker.count > 1;
  }

  /** Counts ms that have passed. */
  #pass(ms: number): void {
    if (ms === 0) return;
    if (this.#tracker.isVacant) {
      this.#withoutMs += ms;
      if (this.#led) this.#lostMs += ms;
    }
    if (this.#tracker.count > 1) this.#twoMs += ms;
  }
}
