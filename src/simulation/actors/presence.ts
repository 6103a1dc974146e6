import type { LinkEnds } from "../../scenario/model/cluster.ts";
import { findZooKeeperSide } from "../../trace/trackers/network-split.ts";
import type { Links } from "../links.ts";
import type { Address } from "./protocol.ts";

/** Who is up, who is paused, and who can reach whom. The ZooKeeper service is always up. */
export class Presence {
  readonly #up: Set<Address>;
  readonly #paused = new Set<Address>();
  /** Those that handle neither messages nor timers: paused, or gone on just now. */
  readonly #stalled = new Set<Address>();
  /** Sides of a partition; null: there is none. */
  #groups: readonly ReadonlySet<Address>[] | null = null;
  #links: Links | null;

  /**
   * @param up servers that are up when the run begins
   * @param links what single ones are like; null: all are alike
   */
  constructor(up: readonly number[], links: Links | null) {
    this.#up = new Set<Address>(["zookeeper", ...up]);
    this.#links = links;
  }

  /** Those that handle neither messages nor timers, though they are up; now and later. */
  get stalled(): ReadonlySet<Address> {
    return this.#stalled;
  }

  isUp(address: Address): boolean {
    return this.#up.has(address);
  }

  /** Whether it is up and not paused. */
  readonly runs = (address: Address): boolean => this.#up.has(address) && !this.#paused.has(address);

  /** Whether it handles what comes to it. */
  handles(address: Address): boolean {
    return this.#up.has(address) && !this.#stalled.has(address);
  }

  /** Whether each gets what the other sends. */
  readonly reachable = (a: Address, b: Address): boolean =>
    this.#share(a, b) && (this.#links === null || (this.#links.carries(a, b) && this.#links.carries(b, a)));

  #share(a: Address, b: Address): boolean {
    return this.#groups === null || this.#groups.some((group) => group.has(a) && group.has(b));
  }

  /** Whether what one sends to the other is read when it arrives now. */
  canRead({ from, to }: { readonly from: Address; readonly to: Address }): boolean {
    return this.handles(to) && this.#share(from, to) && (this.#links === null || this.#links.carries(from, to));
  }

  start(sid: number): void {
    this.#up.add(sid);
  }

  /** Its process is gone. */
  end(sid: number): void {
    this.#up.delete(sid);
    this.#paused.delete(sid);
    this.#stalled.delete(sid);
  }

  pause(sid: number): void {
    this.#paused.add(sid);
    this.#stalled.add(sid);
  }

  /** Its threads go on; what has come for it, it handles after `catchUp`. */
  resume(sid: number): void {
    this.#paused.delete(sid);
  }

  /** Whether it handles again what it missed: not where it was paused anew, or crashed, in between. */
  catchUp(sid: number): boolean {
    return !this.#paused.has(sid) && this.#stalled.delete(sid);
  }

  partition(groups: readonly (readonly number[])[]): void {
    this.#groups = withService(groups);
  }

  cut(links: readonly LinkEnds[]): void {
    this.#links = this.#links?.cut(links) ?? null;
  }

  /** Ends partitions, and what was cut since the beginning. */
  heal(): void {
    this.#groups = null;
    this.#links = this.#links?.healed() ?? null;
  }
}

/** ZooKeeper's ensemble is elsewhere, and on the side of one group. */
function withService(groups: readonly (readonly number[])[]): ReadonlySet<Address>[] {
  const side = findZooKeeperSide(groups);
  return groups.map((group) => new Set<Address>(group === side ? [...group, "zookeeper"] : group));
}
