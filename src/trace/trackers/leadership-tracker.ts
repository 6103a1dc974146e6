import type { StepEvent } from "../format/events.ts";
import type { AnyEvent, RoleEvent } from "../format/protocol-events.ts";

/**
 * Follows who leads while the events of a trace of any protocol go by. A server leads from the `state` event that makes
 * it LEADING to the one that makes it something else. While it is paused it does not lead: it sends nothing and answers
 * nobody. When it goes on it leads again, until it learns that another has taken its place.
 */
export class LeadershipTracker {
  /** LEADING by their last `state` event, paused or not. */
  readonly #appointed: Set<number>;
  readonly #paused = new Set<number>();
  readonly #leaders: Set<number>;
  #expected: boolean;

  /** @param initial who leads before the first event */
  constructor(initial: Iterable<number>) {
    this.#appointed = new Set(initial);
    this.#leaders = new Set(this.#appointed);
    this.#expected = this.#leaders.size > 0;
  }

  /** How many lead now. */
  get count(): number {
    return this.#leaders.size;
  }

  /** Who leads now, in sid order. */
  get leaders(): number[] {
    return [...this.#leaders].sort((a, b) => a - b);
  }

  /** Whether nobody leads now, and somebody should: one has led, or a server has started. */
  get isVacant(): boolean {
    return this.#expected && this.#leaders.size === 0;
  }

  add(event: AnyEvent): void {
    if (event.type === "state") this.#became(event as RoleEvent);
    else if (event.type === "step") this.#stepped(event as StepEvent);
  }

  #became({ sid, to }: RoleEvent): void {
    if (to === "DOWN") this.#paused.delete(sid);
    else this.#expected = true;
    if (to === "LEADING") this.#appointed.add(sid);
    else this.#appointed.delete(sid);
    this.#review(sid);
  }

  #stepped({ action }: StepEvent): void {
    if (action["start"]) this.#expected = true;
    for (const sid of parseSidList(action["pause"])) {
      this.#paused.add(sid);
      this.#review(sid);
    }
    for (const sid of parseSidList(action["resume"])) {
      this.#paused.delete(sid);
      this.#review(sid);
    }
  }

  #review(sid: number): void {
    if (this.#appointed.has(sid) && !this.#paused.has(sid)) this.#leaders.add(sid);
    else this.#leaders.delete(sid);
  }
}

/** The sids that a step's action names; none where it names none, or a trace has something else there. */
export function parseSidList(value: unknown): readonly number[] {
  return Array.isArray(value) ? value.filter((sid) => typeof sid === "number") : [];
}
