import { initiallyCutLinks, type Link, linkConnects, parseLinks } from "../cluster/links.ts";
import { sortUnique } from "../cluster/sids.ts";
import type { StepAction, TraceCluster } from "../format/events.ts";
import { parseSidList } from "./leadership-tracker.ts";

/** Of the sides of a partition the largest reaches a ZooKeeper that runs elsewhere, of equals the first. */
export function findZooKeeperSide(groups: readonly (readonly number[])[]): readonly number[] {
  return groups.reduce((best, group) => (group.length > best.length ? group : best), groups[0] ?? []);
}

/** Who reaches whom, as far as header and steps say: by the sides of a partition, and by single links. Immutable. */
export class NetworkSplit {
  readonly #cluster: TraceCluster;
  readonly #groups: readonly (readonly number[])[] | undefined;
  readonly #cut: readonly Link[];
  /** Servers of the same sides share one list. */
  readonly #sides = new Map<string, readonly number[]>();

  private constructor(cluster: TraceCluster, groups: readonly (readonly number[])[] | undefined, cut: readonly Link[]) {
    this.#cluster = cluster;
    this.#groups = groups;
    this.#cut = cut;
  }

  static atFirst(cluster: TraceCluster): NetworkSplit {
    return new NetworkSplit(cluster, undefined, initiallyCutLinks(cluster));
  }

  /** After a step: the same object where that changes nothing. */
  after({ partition, heal, cut }: StepAction): NetworkSplit {
    if (heal) return NetworkSplit.atFirst(this.#cluster);
    if (Array.isArray(partition)) return new NetworkSplit(this.#cluster, partition.map(parseSidList), this.#cut);
    const links = parseLinks(cut);
    return links.length === 0 ? this : new NetworkSplit(this.#cluster, this.#groups, [...this.#cut, ...links]);
  }

  /** Whether everybody reaches everybody. */
  get isWhole(): boolean {
    return this.#groups === undefined && this.#cut.length === 0;
  }

  /** The servers on the sides of a partition that it is on, itself among them, in sid order; undefined: there is none. */
  sideOf(sid: number): readonly number[] | undefined {
    const groups = this.#groups;
    if (!groups) return undefined;
    const own = groups.flatMap((group, at) => (group.includes(sid) ? [at] : []));
    const side = this.#sides.get(own.join()) ?? sortUnique([sid, ...own.flatMap((at) => groups[at] ?? [])]);
    if (own.length > 0) this.#sides.set(own.join(), side);
    return side;
  }

  /** Whether it reaches a ZooKeeper that runs elsewhere. */
  reachesZooKeeper(sid: number): boolean {
    return this.#groups === undefined || findZooKeeperSide(this.#groups).includes(sid);
  }

  /** Those with whom it exchanges messages in both directions, itself among them; undefined: all. */
  reachedBy(sid: number): readonly number[] | undefined {
    const side = this.sideOf(sid);
    if (this.#cut.length === 0) return side;
    const others = side ?? this.#cluster.servers.map((server) => server.sid);
    return others.filter((other) => other === sid || (this.#carries(sid, other) && this.#carries(other, sid)));
  }

  /** Whether the link that leads from one to the other is cut by itself, whatever sides they are on. */
  isCut(from: number, to: number): boolean {
    return !this.#carries(from, to);
  }

  #carries(from: number, to: number): boolean {
    return !this.#cut.some((link) => linkConnects(link, from, to));
  }
}
