import type { StepEvent } from "../format/events.ts";
import type { AnyEvent, RoleEvent } from "../format/protocol-events.ts";
import { parseStep } from "../parse-step.ts";

/**
 * A server counts as a leader while it is LEADING and not paused. So a leader that was replaced during a pause counts
 * again after it resumes, until it steps down.
 */
export class LeadershipTracker {
  /** Includes paused servers. */
  readonly #inLeadingState: Set<number>;
  readonly #paused = new Set<number>();
  readonly #leaders: Set<number>;
  #hasStarted: boolean;

  constructor(initial: Iterable<number>) {
    this.#inLeadingState = new Set(initial);
    this.#leaders = new Set(this.#inLeadingState);
    this.#hasStarted = this.#leaders.size > 0;
  }

  get count(): number {
    return this.#leaders.size;
  }

  get leaders(): number[] {
    return [...this.#leaders].sort((a, b) => a - b);
  }

  /** False until the first server is running. */
  get isVacant(): boolean {
    return this.#hasStarted && this.#leaders.size === 0;
  }

  add(event: AnyEvent): void {
    if (event.type === "state") this.#handleState(event as RoleEvent);
    else if (event.type === "step") this.#handleStep(event as StepEvent);
  }

  #handleState({ sid, to }: RoleEvent): void {
    if (to === "DOWN") this.#paused.delete(sid);
    else this.#hasStarted = true;
    if (to === "LEADING") this.#inLeadingState.add(sid);
    else this.#inLeadingState.delete(sid);
    this.#updateLeaders(sid);
  }

  #handleStep({ action }: StepEvent): void {
    const { start, pause = [], resume = [] } = parseStep(action);
    if (start) this.#hasStarted = true;
    for (const sid of pause) {
      this.#paused.add(sid);
      this.#updateLeaders(sid);
    }
    for (const sid of resume) {
      this.#paused.delete(sid);
      this.#updateLeaders(sid);
    }
  }

  #updateLeaders(sid: number): void {
    if (this.#inLeadingState.has(sid) && !this.#paused.has(sid)) this.#leaders.add(sid);
    else this.#leaders.delete(sid);
  }
}
