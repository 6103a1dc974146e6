import type { StepEvent } from "../format/events.ts";
import type { AnyEvent, RoleEvent } from "../format/protocol-events.ts";
import { parseStep } from "../parse-step.ts";
import { Pauses } from "./pauses.ts";

/**
 * A server counts as a leader while it is LEADING and not paused. So a leader that was replaced during a pause counts
 * again after it resumes, until it steps down.
 */
export class LeadershipTracker {
  /** Includes paused servers. */
  readonly #inLeadingState: Set<number>;
  #paused = Pauses.none;
  #leaders: readonly number[];
  #hasStarted: boolean;

  constructor(initial: Iterable<number>) {
    this.#inLeadingState = new Set(initial);
    this.#leaders = [...this.#inLeadingState];
    this.#hasStarted = this.#leaders.length > 0;
  }

  get count(): number {
    return this.#leaders.length;
  }

  get leaders(): number[] {
    return [...this.#leaders].sort((a, b) => a - b);
  }

  /** False until the first server is running. */
  get isVacant(): boolean {
    return this.#hasStarted && this.#leaders.length === 0;
  }

  add(event: AnyEvent): void {
    if (event.type === "state") this.#handleState(event as RoleEvent);
    else if (event.type === "step") this.#hasStarted ||= parseStep((event as StepEvent).action).start !== undefined;
    else return;
    this.#paused = this.#paused.after(event);
    this.#leaders = [...this.#inLeadingState].filter((sid) => !this.#paused.has(sid));
  }

  #handleState({ sid, to }: RoleEvent): void {
    if (to !== "DOWN") this.#hasStarted = true;
    if (to === "LEADING") this.#inLeadingState.add(sid);
    else this.#inLeadingState.delete(sid);
  }
}
