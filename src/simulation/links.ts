import type { Cluster, LinkEnds, Network, SlowLink } from "../scenario/model/cluster.ts";
import type { ChannelConditions } from "./channel.ts";

/** Who is at an end of a link: a server by its sid, or what else takes part. */
type End = number | string;

/** One direction of a link. */
interface Link {
  readonly conditions: ChannelConditions;
  /** Whether anything ever gets over it. */
  readonly carries: boolean;
}

/** What single links are like. Immutable; there is none where a description names no link, and nothing is asked. */
export class Links {
  readonly #network: Network;
  /** Those that are cut until the network is healed. */
  readonly #cut: readonly LinkEnds[];
  readonly #known = new Map<End, Map<End, Link>>();

  private constructor(network: Network, cut: readonly LinkEnds[]) {
    this.#network = network;
    this.#cut = cut;
  }

  /** Null where neither the network nor a step names a single link. */
  static of({ network, steps }: Cluster): Links | null {
    const isNamed = network.slow || network.cut || steps.some(({ action }) => action.kind === "cut");
    return isNamed ? new Links(network, []) : null;
  }

  /** The same with more links cut. */
  cut(links: readonly LinkEnds[]): Links {
    return new Links(this.#network, [...this.#cut, ...links]);
  }

  /** The same without what steps have cut. */
  healed(): Links {
    return new Links(this.#network, []);
  }

  /** Whether some messages get lost on a link that carries others. */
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
    const links = this.#known.get(from) ?? new Map<End, Link>();
    const link = links.get(to) ?? this.#find(from, to);
    this.#known.set(from, links.set(to, link));
    return link;
  }

  #find(from: End, to: End): Link {
    const { latency, loss, slow = [], cut = [] } = this.#network;
    const joins = (link: LinkEnds) => (link.from ?? from) === from && (link.to ?? to) === to;
    const own: SlowLink = Object.assign({}, ...slow.filter(joins));
    // What loses everything is as good as cut: those at its ends find each other silent.
    const carries = own.loss !== 1 && !cut.some(joins) && !this.#cut.some(joins);
    return { conditions: { latency: own.latency ?? latency, loss: own.loss ?? loss }, carries };
  }
}
