import type { StepEvent } from "../trace/format/events.ts";
import type { AnyEvent } from "../trace/format/protocol-events.ts";
import { ActiveTimeClock } from "../trace/trackers/active-time.ts";
import { LeadershipTracker } from "../trace/trackers/leadership-tracker.ts";

/**
 * How long a simulation had no leader, and how long it had several, in simulated ms. Idle time at the end of a scenario
 * step does not count.
 */
export interface MeasuredTimes {
  /** Time without a leader. */
  readonly withoutLeaderMs: number;
  /** The time without a leader, counted only after the cluster has had its first leader. */
  readonly afterLeaderLossMs: number;
  /** Time with two or more leaders. */
  readonly twoLeadersMs: number;
  /**
   * When the cluster stopped having two leaders: the number of a scenario step, or "end" if it still had two when the
   * run ended. Null if it never had two leaders, or had them only within one step.
   */
  readonly twoLeadersUntil: TwoLeadersUntil;
}

/**
 * Says how long a simulated cluster kept two leaders at once.
 *
 * - `end`: until the run ended.
 * - A number: until the scenario step with that number, counted from 1.
 * - Null: the cluster never had two leaders, or had them only within a single step.
 *
 * If two leaders outlasted a step more than once, this describes the last time.
 */
export type TwoLeadersUntil = "end" | number | null;

/** Measures how long a cluster had no leader, and how long it had several. */
export class LeadershipTimes {
  readonly #tracker: LeadershipTracker;
  readonly #clock = new ActiveTimeClock();
  #withoutMs = 0;
  #lostMs = 0;
  #hasHadLeader: boolean;
  #twoMs = 0;
  #twoUntil: TwoLeadersUntil = null;
  /** True if the cluster has had two or more leaders for the whole of the current scenario step so far. */
  #hasTwoSinceStepStart = false;
  /** Number of the current scenario step, starting at 1. */
  #step = 0;
  #hasBeenLeaderless = false;

  /** @param leader the initial leader, or null if there is none */
  constructor(leader: number | null) {
    this.#tracker = new LeadershipTracker(leader === null ? [] : [leader]);
    this.#hasHadLeader = leader !== null;
  }

  /** Whether there has been any moment without a leader since measuring started. */
  get hasBeenLeaderless(): boolean {
    return this.#hasBeenLeaderless;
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
      withoutLeaderMs: this.#withoutMs,
      afterLeaderLossMs: this.#lostMs,
      twoLeadersMs: this.#twoMs,
      twoLeadersUntil: this.#tracker.count > 1 ? "end" : this.#twoUntil,
    };
  }

  #updateFlags(): void {
    if (this.#tracker.isVacant) this.#hasBeenLeaderless = true;
    if (this.#tracker.count > 0) this.#hasHadLeader = true;
    if (this.#tracker.count > 1 || !this.#hasTwoSinceStepStart) return;
    this.#hasTwoSinceStepStart = false;
    this.#twoUntil = this.#step;
  }

  #onStep({ index }: StepEvent): void {
    this.#step = index + 1;
    this.#hasTwoSinceStepStart = this.#tracker.count > 1;
  }

  /**
   * Records that `ms` milliseconds have passed in the cluster's current state. Time with exactly one leader is not
   * counted.
   */
  #addElapsed(ms: number): void {
    if (ms === 0) return;
    if (this.#tracker.isVacant) {
      this.#withoutMs += ms;
      if (this.#hasHadLeader) this.#lostMs += ms;
    }
    if (this.#tracker.count > 1) this.#twoMs += ms;
  }
}
