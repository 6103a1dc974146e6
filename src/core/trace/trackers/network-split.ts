import { sortUnique } from "../../lists.ts";
import type { StepAction, TraceCluster } from "../format/events.ts";
import { type Link, objectsIn, parseLinks, parseStep } from "../parse-step.ts";

/** Those in `network.cut`, and those with 100% loss in `network.slow`. */
function initiallyCutLinks(cluster: TraceCluster): Link[] {
  const { cut, slow } = networkOf(cluster);
  const sids = cluster.servers.map(({ sid }) => sid);
  // If several entries set the loss of one link, the last entry applies.
  let lossy: Link[] = [];
  for (const entry of objectsIn(slow)) {
    const [link] = parseLinks([entry]);
    if (!link || entry["loss"] === undefined) continue;
    if (entry["loss"] === 1) lossy.push(link);
    else lossy = lossy.flatMap((one) => subtractLink(one, link, sids));
  }
  return [...parseLinks(cut), ...lossy];
}

function subtractLink(link: Link, removed: Link, sids: readonly number[]): Link[] {
  const senders = link.from === undefined ? sids : [link.from];
  const receivers = link.to === undefined ? sids : [link.to];
  const pairs = senders.flatMap((from) => receivers.map((to) => ({ from, to })));
  return pairs.filter(({ from, to }) => from !== to && !linkConnects(removed, from, to));
}

function linkConnects(link: Link, from: number, to: number): boolean {
  return (link.from ?? from) === from && (link.to ?? to) === to;
}

/** The minimum and maximum in ms, or undefined if the link uses the network's default. */
export function linkLatency(cluster: TraceCluster, from: number, to: number): readonly [number, number] | undefined {
  const slow = objectsIn(networkOf(cluster)["slow"]).filter(({ latency }) => latency !== undefined);
  const own = slow.findLast((entry) => parseLinks([entry]).some((link) => linkConnects(link, from, to)));
  const [min, max = min] = [own?.["latency"]].flat();
  return typeof min === "number" && typeof max === "number" ? [min, max] : undefined;
}

/** The maximum in ms, for a link without its own latency. It is 0 for real logs. */
export function defaultLatency(cluster: TraceCluster): number {
  return Number([networkOf(cluster)["latency"] ?? 0].flat().at(-1));
}

function networkOf({ network }: TraceCluster): Readonly<Record<string, unknown>> {
  return objectsIn([network])[0] ?? {};
}

/** The side of a partition that can reach the ZooKeeper service: the largest, or the first on a tie. */
export function findZooKeeperSide(groups: readonly (readonly number[])[]): readonly number[] {
  return groups.reduce((best, group) => (group.length > best.length ? group : best), []);
}

/** Each line is that of the last such step in the trace, or 0. */
interface Faults {
  /** The sides of the partition, if there is one. */
  readonly groups: readonly (readonly number[])[] | undefined;
  readonly partitionLine: number;
  readonly cut: readonly Link[];
  readonly cutLine: number;
}

/** The partition and the cut links that separate servers at one moment. Immutable. */
export class NetworkSplit {
  readonly #cluster: TraceCluster;
  readonly faults: Faults;
  /** All servers on one side share one array. */
  readonly #sides = new Map<string, readonly number[]>();

  private constructor(cluster: TraceCluster, faults: Faults) {
    this.#cluster = cluster;
    this.faults = faults;
  }

  static atFirst(cluster: TraceCluster): NetworkSplit {
    const cut = initiallyCutLinks(cluster);
    return new NetworkSplit(cluster, { groups: undefined, partitionLine: 0, cut, cutLine: 0 });
  }

  static afterSteps(cluster: TraceCluster, actions: readonly StepAction[]): NetworkSplit {
    return actions.reduce((split, action) => split.after(action), NetworkSplit.atFirst(cluster));
  }

  /** Returns this same object if the step does not affect the network. */
  after(action: StepAction, line = 0): NetworkSplit {
    const { partition, heal, cut = [] } = parseStep(action);
    if (heal) return NetworkSplit.atFirst(this.#cluster);
    if (partition) return this.#with({ groups: partition, partitionLine: line });
    if (cut.length > 0) return this.#with({ cut: [...this.faults.cut, ...cut], cutLine: line });
    return this;
  }

  #with(changes: Partial<Faults>): NetworkSplit {
    return new NetworkSplit(this.#cluster, { ...this.faults, ...changes });
  }

  get isWhole(): boolean {
    return this.faults.groups === undefined && this.faults.cut.length === 0;
  }

  /** Sorted. Undefined if there is no partition. */
  sideOf(sid: number): readonly number[] | undefined {
    const { groups } = this.faults;
    if (!groups) return undefined;
    const own = groups.flatMap((group, at) => (group.includes(sid) ? [at] : []));
    const side = this.#sides.get(own.join()) ?? sortUnique([sid, ...own.flatMap((at) => groups[at] ?? [])]);
    if (own.length > 0) this.#sides.set(own.join(), side);
    return side;
  }

  areOnOneSide(a: number, b: number): boolean {
    return this.sideOf(a)?.includes(b) ?? true;
  }

  canSend(from: number, to: number): boolean {
    return this.areOnOneSide(from, to) && !this.isCut(from, to);
  }

  reachesZooKeeper(sid: number): boolean {
    return this.faults.groups === undefined || findZooKeeperSide(this.faults.groups).includes(sid);
  }

  /** The servers that `sid` can reach in both directions, including itself. Undefined means all. */
  reachedBy(sid: number): readonly number[] | undefined {
    const side = this.sideOf(sid);
    if (this.faults.cut.length === 0) return side;
    const others = side ?? this.#cluster.servers.map((server) => server.sid);
    return others.filter((other) => other === sid || (!this.isCut(sid, other) && !this.isCut(other, sid)));
  }

  /** Regardless of any partition. */
  isCut(from: number, to: number): boolean {
    return this.faults.cut.some((link) => linkConnects(link, from, to));
  }
}
