import type { LinkEnds } from "../../scenario/model/cluster.ts";
import { findZooKeeperSide } from "../../trace/trackers/partition-side.ts";
import type { Links } from "../network-links.ts";
import type { Address } from "./protocol.ts";

/**
 * Tracks which simulated servers are up, paused or able to reach each other. The ZooKeeper service that some protocols
 * use is always up.
 */
export class ProcessAvailability {
  readonly #up: Set<Address>;
  readonly #paused = new Set<Address>();
  /**
   * The processes whose messages and timers are on hold. A process is added when it is paused, and removed shortly
   * after it resumes.
   */
  readonly #stalled = new Set<Address>();
  /** The groups of the current partition, or null if there is no partition. */
  #groups: readonly ReadonlySet<Address>[] | null = null;
  #links: Links | null;

  /**
   * @param up the servers that are up when the run begins
   * @param links per-link conditions, or null if all links are the same
   */
  constructor(up: readonly number[], links: Links | null) {
    this.#up = new Set<Address>(["zookeeper", ...up]);
    this.#links = links;
  }

  /**
   * The processes whose messages and timers are on hold because of a pause. The returned set is not a copy, so it
   * reflects later changes.
   */
  get stalled(): ReadonlySet<Address> {
    return this.#stalled;
  }

  isUp(address: Address): boolean {
    return this.#up.has(address);
  }

  /** Returns true if a process is up and not paused. */
  readonly runs = (address: Address): boolean => this.#up.has(address) && !this.#paused.has(address);

  /**
   * Returns true if a process can handle messages and timers now. This is false while it is down or paused, and for a
   * brief moment after it resumes.
   */
  canHandleInput(address: Address): boolean {
    return this.#up.has(address) && !this.#stalled.has(address);
  }

  /** Returns true if two processes can reach each other in both directions. */
  readonly reachable = (a: Address, b: Address): boolean =>
    this.#onSameSide(a, b) && (this.#links === null || (this.#links.carries(a, b) && this.#links.carries(b, a)));

  #onSameSide(a: Address, b: Address): boolean {
    return this.#groups === null || this.#groups.some((group) => group.has(a) && group.has(b));
  }

  /** Checks whether a message that arrives now can be delivered immediately. */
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

  /** Unpauses a simulated server. Call `catchUp` afterwards to let it handle messages and timers again. */
  resume(sid: number): void {
    this.#paused.delete(sid);
  }

  /** Lets a resumed server handle messages and timers again. Returns false if it is now down or paused again. */
  catchUp(sid: number): boolean {
    return !this.#paused.has(sid) && this.#stalled.delete(sid);
  }

  partition(groups: readonly (readonly number[])[]): void {
    this.#groups = withService(groups);
  }

  cut(links: readonly LinkEnds[]): void {
    this.#links = this.#links?.cut(links) ?? null;
  }

  /** Ends the network partition and restores the links that the scenario's `cut` steps have cut. */
  heal(): void {
    this.#groups = null;
    this.#links = this.#links?.healed() ?? null;
  }
}

/**
 * Decides which side of a network partition can still reach ZooKeeper. Protocols such as Kafka's use ZooKeeper as an
 * external service. Returns the groups, with the address "zookeeper" added to the largest one.
 */
function withService(groups: readonly (readonly number[])[]): ReadonlySet<Address>[] {
  const side = findZooKeeperSide(groups);
  return groups.map((group) => new Set<Address>(group === side ? [...group, "zookeeper"] : group));
}
