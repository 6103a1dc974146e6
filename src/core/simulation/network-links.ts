import type { Cluster, LinkEnds, Network, SlowLink } from "../scenario/model/cluster.ts";
import { serializeStep } from "../scenario/normalize/to-json.ts";
import { parseStep } from "../trace/parse-step.ts";
import type { ChannelConditions } from "./tcp-channel.ts";

/** One end of a network link: a server's sid, or "zookeeper" for the simulated ZooKeeper service. */
type End = number | string;

/** One direction only. */
interface Link {
  readonly conditions: ChannelConditions;
  /** False if the link is cut, or if `network.slow` gives it 100% loss. */
  readonly carries: boolean;
}

/** Which links are slow, lossy or cut. Instances are immutable. */
export class Links {
  readonly #network: Network;
  /** Cut by a `cut` step, and not yet healed. */
  readonly #cut: readonly LinkEnds[];
  readonly #cache = new Map<End, Map<End, Link>>();

  private constructor(network: Network, cut: readonly LinkEnds[]) {
    this.#network = network;
    this.#cut = cut;
  }

  /** Null if the scenario has no slow or cut link. */
  static of({ network, steps }: Cluster): Links | null {
    const hasLinkSettings = network.slow || network.cut || steps.some((step) => parseStep(serializeStep(step)).cut);
    return hasLinkSettings ? new Links(network, []) : null;
  }

  cut(links: readonly LinkEnds[]): Links {
    return new Links(this.#network, [...this.#cut, ...links]);
  }

  healed(): Links {
    return new Links(this.#network, []);
  }

  /** True if an entry in `network.slow` has a loss rate above 0% and below 100%. `network.loss` is not checked. */
  get isLossy(): boolean {
    return (this.#network.slow ?? []).some(({ loss = 0 }) => loss > 0 && loss < 1);
  }

  carries(from: End, to: End): boolean {
    return this.#link(from, to).carries;
  }

  conditions(from: End, to: End): ChannelConditions {
    return this.#link(from, to).conditions;
  }

  #link(from: End, to: End): Link {
    const links = this.#cache.get(from) ?? new Map<End, Link>();
    const link = links.get(to) ?? this.#find(from, to);
    this.#cache.set(from, links.set(to, link));
    return link;
  }

  #find(from: End, to: End): Link {
    const { latency, loss, slow = [], cut = [] } = this.#network;
    const matchesLink = (link: LinkEnds) => (link.from ?? from) === from && (link.to ?? to) === to;
    const own: SlowLink = Object.assign({}, ...slow.filter(matchesLink));
    const carries = own.loss !== 1 && !cut.some(matchesLink) && !this.#cut.some(matchesLink);
    return { conditions: { latency: own.latency ?? latency, loss: own.loss ?? loss }, carries };
  }
}

/** Returns true if the whole network, or a single link, has a latency range or a loss rate above 0. */
export function isRandomNetwork({ latency, loss, slow = [] }: Network): boolean {
  return [{ latency, loss }, ...slow].some(
    (link) => (link.latency && link.latency.min < link.latency.max) || (link.loss ?? 0) > 0,
  );
}
