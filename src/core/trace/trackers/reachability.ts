import type { ServerState, StepAction, StepEvent, TraceCluster } from "../format/events.ts";
import type { AnyEvent, RoleEvent } from "../format/protocol-events.ts";
import { sortUnique } from "../lists.ts";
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
  after(action: StepAction): NetworkSplit {
    const { partition, heal, cut = [] } = parseStep(action);
    if (heal) return NetworkSplit.atFirst(this.#cluster);
    if (partition) return new NetworkSplit(this.#cluster, partition, this.#cut);
    return cut.length === 0 ? this : new NetworkSplit(this.#cluster, this.#groups, [...this.#cut, ...cut]);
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
    return others.filter((other) => other === sid || (!this.isCut(sid, other) && !this.isCut(other, sid)));
  }

  /** Regardless of any partition. */
  isCut(from: number, to: number): boolean {
    return this.#cut.some((link) => linkConnects(link, from, to));
  }
}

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
    const { pause, resume } = parseStep(action);
    for (const sid of pause ?? []) this.#paused.add(sid);
    for (const sid of resume ?? []) this.#paused.delete(sid);
    const before = this.#split;
    this.#split = before.after(action);
    return this.#split !== before || pause !== undefined || resume !== undefined;
  }
}
