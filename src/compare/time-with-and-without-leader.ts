import type { StepEvent } from "../trace/format/events.ts";
import type { AnyEvent } from "../trace/format/non-zookeeper-event-types.ts";
import { ActiveTimeClock } from "../trace/trackers/elapsed-time-without-idle-periods.ts";
import { LeadershipTracker } from "../trace/trackers/leadership-tracker.ts";

/**
 * Durations in simulated ms, counted from the start of the first server. Idle time at the end of a scenario step is
 * excluded.
 */
export interface MeasuredTimes {
  /** Time without a leader. */
  readonly withoutMs: number;
  /** Time without a leader, not counting the time before the first leader. */
  readonly lostMs: number;
  /** Time with two or more leaders. */
  readonly twoMs: number;
  /**
   * When the period with two leaders ended: in a later scenario step (its number) or at the `end` of the run. Null if
   * there was no such period, or it began and ended in one step.
   */
  readonly twoUntil: TwoLeadersUntil;
}

/**
 * When a period with two simultaneous leaders ended.
 *
 * - `end`: the period lasted to the end of the run.
 * - A number: the period lasted until this later scenario step (numbered from 1).
 * - Null: the period ended within the step in which it began, or there was no such period.
 *
 * If there are several periods, the last one with a non-null value counts.
 */
export type TwoLeadersUntil = "end" | number | null;

/**
 * Measures the time with no leader and the time with several leaders. Measuring starts at the beginning if there is an
 * initial leader, and otherwise when the first server starts.
 */
export class LeadershipTimes {
  readonly #tracker: LeadershipTracker;
  readonly #clock = new ActiveTimeClock();
  #withoutMs = 0;
  #lostMs = 0;
  #hasHadLeader: boolean;
  #twoMs = 0;
  #twoUntil: TwoLeadersUntil = null;
  /** Whether there have been several leaders ever since the current scenario step began. */
  #hasTwoSinceStepStart = false;
  /** Number of the current scenario step, starting at 1. */
  #step = 0;
  #vacant = false;

  /** @param leader the initial leader, or null if there is none */
  constructor(leader: number | null) {
    this.#tracker = new LeadershipTracker(leader === null ? [] : [leader]);
    this.#hasHadLeader = leader !== null;
  }

  /** Whether there has been any moment without a leader since measuring started. */
  get vacant(): boolean {
    return this.#vacant;
  }

  /** The current leaders, in sid order. */
  get leaders(): number[] {
    return this.#tracker.leaders;
  }

  add(event: AnyEvent): void {
    this.#addElapsed(this.#clock.add(event));
    if (event.type === "step") this.#onStep(event as StepEvent);
    else if (event.type !== "state") return;
    this.#tracker.add(event);
    this.#updateFlags();
  }

  /** Returns the measured times. `t` is the time at which the trace ends. */
  finish(t: number): MeasuredTimes {
    this.#addElapsed(this.#clock.advanceTo(t));
    return {
      withoutMs: this.#withoutMs,
      lostMs: this.#lostMs,
      twoMs: this.#twoMs,
      twoUntil: this.#tracker.count > 1 ? "end" : this.#twoUntil,
    };
  }

  /**
   * Updates the flags after the set of leaders may have changed. If a period with two leaders has just ended, records
   * the scenario step.
   */
  #updateFlags(): void {
    if (this.#tracker.isVacant) this.#vacant = true;
    if (this.#tracker.count > 0) this.#hasHadLeader = true;
    if (this.#tracker.count > 1 || !this.#hasTwoSinceStepStart) return;
    this.#hasTwoSinceStepStart = false;
    this.#twoUntil = this.#step;
  }

  #onStep({ index }: StepEvent): void {
    this.#step = index + 1;
    this.#hasTwoSinceStepStart = this.#tracker.count > 1;
  }

  /** Counts `ms` of elapsed time, if there is currently no leader or more than one. */
  #addElapsed(ms: number): void {
    if (ms === 0) return;
    if (this.#tracker.isVacant) {
      this.#withoutMs += ms;
      if (this.#hasHadLeader) this.#lostMs += ms;
    }
    if (this.#tracker.count > 1) this.#twoMs += ms;
  }
}
