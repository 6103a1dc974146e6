import type { ServerState, StepEvent, TraceCluster } from "../format/events.ts";
import type { AnyEvent, RoleEvent } from "../format/protocol-events.ts";
import { parseSidList } from "./leadership-tracker.ts";
import { NetworkSplit } from "./network-split.ts";

/** Follows which servers run, and which of them reach each other, while the events of a trace of any protocol go by. */
export class Reachability {
  readonly #up: Set<number>;
  readonly #paused = new Set<number>();
  readonly #silent = new Set<number>();
  #split: NetworkSplit;

  /** @param states what the servers are before the first event, by sid */
  constructor(cluster: TraceCluster, states: ReadonlyMap<number, ServerState>) {
    this.#split = NetworkSplit.atFirst(cluster);
    this.#up = new Set([...states].flatMap(([sid, state]) => (state === "DOWN" ? [] : [sid])));
  }

  /** Returns whether it may have changed who reaches whom. */
  add(event: AnyEvent): boolean {
    if (event.type === "state") return this.#became(event as RoleEvent);
    return event.type === "step" && this.#stepped(event as StepEvent);
  }

  /** The others hear nothing from it until it changes its state: in a log, where no step says so. */
  silence(sid: number): void {
    this.#silent.add(sid);
  }

  /** Whether its process goes on: it is up, and neither paused nor silent. */
  runs(sid: number): boolean {
    return this.#up.has(sid) && !this.#paused.has(sid) && !this.#silent.has(sid);
  }

  /** Who runs and is reached by a server, itself among them; nobody when it does not run. */
  reachedBy(sid: number): number[] {
    if (!this.runs(sid)) return [];
    return (this.#split.reachedBy(sid) ?? [...this.#up]).filter((other) => this.runs(other));
  }

  /** Whether it runs, and reaches a ZooKeeper that is none of these servers. */
  reachesZooKeeper(sid: number): boolean {
    return this.runs(sid) && this.#split.reachesZooKeeper(sid);
  }

  /** Those that run, by the side of the network that they are on; one side while it is whole. */
  get sides(): number[][] {
    const running = [...this.#up].filter((sid) => this.runs(sid));
    if (this.#split.isWhole) return [running];
    return [...new Set(running.map((sid) => this.#split.reachedBy(sid) ?? running))].map((side) =>
      side.filter((sid) => this.runs(sid)),
    );
  }

  #became({ sid, to }: RoleEvent): boolean {
    const wasSilent = this.#silent.delete(sid);
    if (to === "DOWN") {
      this.#paused.delete(sid);
      return this.#up.delete(sid);
    }
    if (this.#up.has(sid)) return wasSilent;
    this.#up.add(sid);
    return true;
  }

  #stepped({ action }: StepEvent): boolean {
    const { pause, resume } = action;
    for (const sid of parseSidList(pause)) this.#paused.add(sid);
    for (const sid of parseSidList(resume)) this.#paused.delete(sid);
    const before = this.#split;
    this.#split = before.after(action);
    return this.#split !== before || pause !== undefined || resume !== undefined;
  }
}
