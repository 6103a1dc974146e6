import type { ServerState, StepEvent, TraceCluster } from "../format/events.ts";
import type { AnyEvent, RoleEvent } from "../format/protocol-events.ts";
import { NetworkSplit } from "./network-split.ts";
import { Pauses } from "./pauses.ts";

/** Tracks which servers are running and can reach each other, in a trace of any protocol. */
export class Reachability {
  readonly #up: Set<number>;
  readonly #silent = new Set<number>();
  #paused = Pauses.none;
  #split: NetworkSplit;

  constructor(cluster: TraceCluster, states: ReadonlyMap<number, ServerState>) {
    this.#split = NetworkSplit.atFirst(cluster);
    this.#up = new Set([...states].flatMap(([sid, state]) => (state === "DOWN" ? [] : [sid])));
  }

  /** Returns true if the event may have changed which servers can reach each other. */
  add(event: AnyEvent): boolean {
    const paused = this.#paused;
    this.#paused = paused.after(event);
    if (event.type === "state") return this.#handleState(event as RoleEvent);
    if (event.type !== "step") return false;
    const split = this.#split;
    this.#split = split.after((event as StepEvent).action);
    return this.#split !== split || this.#paused !== paused;
  }

  /** Marks a server as unreachable until its next state change. Real logs have no events for pauses or partitions. */
  silence(sid: number): void {
    this.#silent.add(sid);
  }

  isRunning(sid: number): boolean {
    return this.#up.has(sid) && !this.#paused.has(sid) && !this.#silent.has(sid);
  }

  /** Only running servers, including `sid` itself. Empty if it is not running. */
  reachedBy(sid: number): number[] {
    if (!this.isRunning(sid)) return [];
    return (this.#split.reachedBy(sid) ?? [...this.#up]).filter((other) => this.isRunning(other));
  }

  reachesZooKeeper(sid: number): boolean {
    return this.isRunning(sid) && this.#split.reachesZooKeeper(sid);
  }

  #handleState({ sid, to }: RoleEvent): boolean {
    const wasSilent = this.#silent.delete(sid);
    if (to === "DOWN") return this.#up.delete(sid);
    if (this.#up.has(sid)) return wasSilent;
    this.#up.add(sid);
    return true;
  }
}
