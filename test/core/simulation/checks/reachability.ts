/** Tracks which servers are up and which can reach each other, according to a trace. */
import type { Cluster } from "../../../../src/core/scenario/model/cluster.ts";
import type { StateEvent, StepEvent, TraceEvent } from "../../../../src/core/trace/format/events.ts";

export class World {
  readonly up = new Set<number>();
  readonly paused = new Set<number>();
  /**
   * The servers that a leader has refused and that the simulation keeps idle, until the next scenario step or until
   * others become LOOKING.
   */
  readonly resting = new Set<number>();
  readonly #leaderOf = new Map<number, number>();
  readonly #serving = new Set<number>();
  #groups: readonly (readonly number[])[] | null = null;

  constructor(cluster: Cluster) {
    const late = new Set(cluster.steps.flatMap(({ action }) => (action.kind === "start" ? action.sids : [])));
    if (cluster.leader === null) return;
    this.#serving.add(cluster.leader);
    for (const { sid } of cluster.servers) if (!late.has(sid)) this.up.add(sid);
  }

  reachable(a: number, b: number): boolean {
    return this.#groups === null || this.#groups.some((group) => group.includes(a) && group.includes(b));
  }

  linked(a: number, b: number): boolean {
    return this.up.has(a) && this.up.has(b) && this.reachable(a, b);
  }

  /** Whether the server currently does nothing, because it is paused or the simulation keeps it idle. */
  still(sid: number): boolean {
    return this.paused.has(sid) || this.resting.has(sid);
  }

  add(event: TraceEvent): void {
    if (event.type === "step") this.#step(event);
    else if (event.type === "decide") this.#leaderOf.set(event.sid, event.leader);
    else if (event.type === "phase" && event.phase === "broadcast") this.#serving.add(event.sid);
    else if (event.type === "state") this.#state(event);
  }

  #state({ sid, to, reason }: StateEvent): void {
    if (to === "LEADING") return;
    this.#serving.delete(sid);
    if (to !== "LOOKING") return;
    if (reason !== "leader-behind" || !this.#serving.has(this.#leaderOf.get(sid) ?? -1)) {
      this.#wake();
      return;
    }
    this.resting.add(sid);
  }

  #wake(): void {
    this.resting.clear();
  }

  #step(event: StepEvent): void {
    this.#wake();
    const action = event.action as Record<string, number[]> & { partition?: number[][]; heal?: true };
    for (const sid of [...(action["start"] ?? []), ...(action["restart"] ?? [])]) this.up.add(sid);
    for (const sid of action["fail"] ?? []) {
      this.up.delete(sid);
      this.paused.delete(sid);
    }
    for (const sid of action["pause"] ?? []) this.paused.add(sid);
    for (const sid of action["resume"] ?? []) this.paused.delete(sid);
    if (action.partition) this.#groups = action.partition;
    if (action.heal) this.#groups = null;
  }
}
