import type { StepEvent } from "../../core/trace/format/events.ts";
import type { AnyEvent } from "../../core/trace/format/protocol-events.ts";
import { ActiveTimeClock } from "../../core/trace/trackers/active-time.ts";
import { LeadershipTracker } from "../../core/trace/trackers/leadership-tracker.ts";

/** In simulated ms. Idle time at the end of a scenario step does not count. */
export interface MeasuredTimes {
  readonly withoutLeaderMs: number;
  /** The part of `withoutLeaderMs` after the cluster had its first leader. */
  readonly afterLeaderLossMs: number;
  readonly twoLeadersMs: number;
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

export class LeadershipTimes {
  readonly #tracker: LeadershipTracker;
  readonly #clock = new ActiveTimeClock();
  #withoutMs = 0;
  #lostMs = 0;
  #hasHadLeader: boolean;
  #twoMs = 0;
  #twoUntil: TwoLeadersUntil = null;
  /** Whether there have been two or more leaders during all of the current step so far. */
  #hasTwoSinceStepStart = false;
  /** Counted from 1. */
  #step = 0;
  #hasBeenLeaderless = false;

  /** @param leader the initial leader */
  constructor(leader: number | null) {
    this.#tracker = new LeadershipTracker(leader === null ? [] : [leader]);
    this.#hasHadLeader = leader !== null;
  }

  get hasBeenLeaderless(): boolean {
    return this.#hasBeenLeaderless;
  }

  /** In sid order. */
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

  /** `t` is the time at which the trace ends. */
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

  #addElapsed(ms: number): void {
    if (ms === 0) return;
    if (this.#tracker.isVacant) {
      this.#withoutMs += ms;
      if (this.#hasHadLeader) this.#lostMs += ms;
    }
    if (this.#tracker.count > 1) this.#twoMs += ms;
  }
}
