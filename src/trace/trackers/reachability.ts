import type { ServerState, StepEvent, TraceCluster } from "../format/events.ts";
import type { AnyEvent, RoleEvent } from "../format/protocol-events.ts";
import { parseSidList } from "./leadership-tracker.ts";
import { NetworkSplit } from "./partition-side.ts";

/** Tracks which servers are running and can reach each other, in a trace of any protocol. */
export class Reachability {
  readonly #up: Set<number>;
  readonly #paused = new Set<number>();
  readonly #silent = new Set<number>();
  #split: NetworkSplit;

  constructor(cluster: TraceCluster, states: ReadonlyMap<number, ServerState>) {
    this.#split = NetworkSplit.atFirst(cluster);
    this.#up = new Set([...states].flatMap(([sid, state]) => (state === "DOWN" ? [] : [sid])));
  }

  /** Returns true if the event may have changed which servers can reach each other. */
  add(event: AnyEvent): boolean {
    if (event.type === "state") return this.#handleState(event as RoleEvent);
    return event.type === "step" && this.#handleStep(event as StepEvent);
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

  /** The running servers, in groups that reach each other. If single links are cut, each server has its own group. */
  get sides(): number[][] {
    const running = [...this.#up].filter((sid) => this.isRunning(sid));
    if (this.#split.isWhole) return [running];
    return [...new Set(running.map((sid) => this.#split.reachedBy(sid) ?? running))].map((side) =>
      side.filter((sid) => this.isRunning(sid)),
    );
  }

  #handleState({ sid, to }: RoleEvent): boolean {
    const wasSilent = this.#silent.delete(sid);
    if (to === "DOWN") {
      this.#paused.delete(sid);
      return this.#up.delete(sid);
    }
    if (this.#up.has(sid)) return wasSilent;
    this.#up.add(sid);
    return true;
  }

  #handleStep({ action }: StepEvent): boolean {
    const { pause, resume } = action;
    for (const sid of parseSidList(pause)) this.#paused.add(sid);
    for (const sid of parseSidList(resume)) this.#paused.delete(sid);
    const before = this.#split;
    this.#split = before.after(action);
    return this.#split !== before || pause !== undefined || resume !== undefined;
  }
}
