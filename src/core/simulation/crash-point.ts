import type { Action, Step } from "../scenario/model/cluster.ts";
import type { Node } from "./simulated-server.ts";

/**
 * A `fail` step with `at` crashes a server in the middle of its synchronization. So the step before it must end early,
 * as soon as that server gets to that point.
 */
export class CrashPointWatch {
  isReached = false;
  readonly #nodeOf: (sid: number) => Node;
  #watched: readonly Node[] = [];

  constructor(nodeOf: (sid: number) => Node) {
    this.#nodeOf = nodeOf;
  }

  watchFor(next: Action | undefined): void {
    this.isReached = false;
    if (next?.kind !== "fail") return;
    this.#watched = next.sids.map(this.#nodeOf);
    for (const node of this.#watched) node.failsAt = next.at ?? null;
  }

  stopWatching(): void {
    for (const node of this.#watched) node.failsAt = null;
    this.#watched = [];
  }

  /** If no server reached the point in the step before, the crash is an ordinary one. */
  asPerformed(step: Step): Step {
    const { action } = step;
    if (action.kind !== "fail" || this.isReached) return step;
    return { ...step, action: { kind: "fail", sids: action.sids } };
  }
}
