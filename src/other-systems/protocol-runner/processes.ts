import type { LinkEnds } from "../../core/scenario/model/cluster.ts";
import type { Links } from "../../core/simulation/network-links.ts";
import { findZooKeeperSide } from "../../core/trace/trackers/network-split.ts";
import type { Address } from "./protocol.ts";

/** Which servers are up, paused or able to reach each other. The ZooKeeper service is always up. */
export class ProcessAvailability {
  readonly #up: Set<Address>;
  readonly #paused = new Set<Address>();
  /** The processes whose messages and timers are on hold: from a pause until shortly after resuming. */
  readonly #stalled = new Set<Address>();
  /** Null if there is no partition. */
  #groups: readonly ReadonlySet<Address>[] | null = null;
  #links: Links | null;

  /** @param links null if all links are the same */
  constructor(up: readonly number[], links: Links | null) {
    this.#up = new Set<Address>(["zookeeper", ...up]);
    this.#links = links;
  }

  /** Not a copy, so it reflects later changes. */
  get stalled(): ReadonlySet<Address> {
    return this.#stalled;
  }

  isUp(address: Address): boolean {
    return this.#up.has(address);
  }

  readonly runs = (address: Address): boolean => this.#up.has(address) && !this.#paused.has(address);

  /** False while a process is down or paused, and for a moment after it resumes. */
  canHandleInput(address: Address): boolean {
    return this.#up.has(address) && !this.#stalled.has(address);
  }

  /** In both directions. */
  readonly reachable = (a: Address, b: Address): boolean =>
    this.#onSameSide(a, b) && (this.#links === null || (this.#links.carries(a, b) && this.#links.carries(b, a)));

  #onSameSide(a: Address, b: Address): boolean {
    return this.#groups === null || this.#groups.some((group) => group.has(a) && group.has(b));
  }

  canDeliver({ from, to }: { readonly from: Address; readonly to: Address }): boolean {
    return (
      this.canHandleInput(to) && this.#onSameSide(from, to) && (this.#links === null || this.#links.carries(from, to))
    );
  }

  start(sid: number): void {
    this.#up.add(sid);
  }

  markDown(sid: number): void {
    this.#up.delete(sid);
    this.#paused.delete(sid);
    this.#stalled.delete(sid);
  }

  pause(sid: number): void {
    this.#paused.add(sid);
    this.#stalled.add(sid);
  }

  /** The server handles messages and timers again only after `catchUp`. */
  resume(sid: number): void {
    this.#paused.delete(sid);
  }

  /** Returns false if the server is down or paused again. */
  catchUp(sid: number): boolean {
    return !this.#paused.has(sid) && this.#stalled.delete(sid);
  }

  partition(groups: readonly (readonly number[])[]): void {
    this.#groups = withService(groups);
  }

  cut(links: readonly LinkEnds[]): void {
    this.#links = this.#links?.cut(links) ?? null;
  }

  heal(): void {
    this.#groups = null;
    this.#links = this.#links?.healed() ?? null;
  }
}

/** The ZooKeeper service is on the largest side of a partition. */
function withService(groups: readonly (readonly number[])[]): ReadonlySet<Address>[] {
  const side = findZooKeeperSide(groups);
  return groups.map((group) => new Set<Address>(group === side ? [...group, "zookeeper"] : group));
}
