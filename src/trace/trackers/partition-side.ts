import { initiallyCutLinks, type Link, linkConnects, parseLinks } from "../cluster/network-link-settings.ts";
import { sortUnique } from "../cluster/sort-server-ids.ts";
import type { StepAction, TraceCluster } from "../format/events.ts";
import { parseSidList } from "./leadership-tracker.ts";

/** The side of a partition that can reach the ZooKeeper service: the largest, or the first on a tie. */
export function findZooKeeperSide(groups: readonly (readonly number[])[]): readonly number[] {
  return groups.reduce((best, group) => (group.length > best.length ? group : best), groups[0] ?? []);
}

/** Which servers can reach each other, given partitions and cut links. Immutable. */
export class NetworkSplit {
  readonly #cluster: TraceCluster;
  readonly #groups: readonly (readonly number[])[] | undefined;
  readonly #cut: readonly Link[];
  /** All servers on one side share one array. */
  readonly #sides = new Map<string, readonly number[]>();

  private constructor(cluster: TraceCluster, groups: readonly (readonly number[])[] | undefined, cut: readonly Link[]) {
    this.#cluster = cluster;
    this.#groups = groups;
    this.#cut = cut;
  }

  static atFirst(cluster: TraceCluster): NetworkSplit {
    return new NetworkSplit(cluster, undefined, initiallyCutLinks(cluster));
  }

  /** Returns this same object if the step does not affect the network. */
  after({ partition, heal, cut }: StepAction): NetworkSplit {
    if (heal) return NetworkSplit.atFirst(this.#cluster);
    if (Array.isArray(partition)) return new NetworkSplit(this.#cluster, partition.map(parseSidList), this.#cut);
    const links = parseLinks(cut);
    return links.length === 0 ? this : new NetworkSplit(this.#cluster, this.#groups, [...this.#cut, ...links]);
  }

  get isWhole(): boolean {
    return this.#groups === undefined && this.#cut.length === 0;
  }

  /** Sorted. Undefined if there is no partition. */
  sideOf(sid: number): readonly number[] | undefined {
    const groups = this.#groups;
    if (!groups) return undefined;
    const own = groups.flatMap((group, at) => (group.includes(sid) ? [at] : []));
    const side = this.#sides.get(own.join()) ?? sortUnique([sid, ...own.flatMap((at) => groups[at] ?? [])]);
    if (own.length > 0) this.#sides.set(own.join(), side);
    return side;
  }

  reachesZooKeeper(sid: number): boolean {
    return this.#groups === undefined || findZooKeeperSide(this.#groups).includes(sid);
  }

  /** The servers that `sid` can reach in both directions, including itself. Undefined means all. */
  reachedBy(sid: number): readonly number[] | undefined {
    const side = this.sideOf(sid);
    if (this.#cut.length === 0) return side;
    const others = side ?? this.#cluster.servers.map((server) => server.sid);
    return others.filter((other) => other === sid || (this.#carries(sid, other) && this.#carries(other, sid)));
  }

  /** Regardless of any partition. */
  isCut(from: number, to: number): boolean {
    return !this.#carries(from, to);
  }

  #carries(from: number, to: number): boolean {
    return !this.#cut.some((link) => linkConnects(link, from, to));
  }
}
