/** Reads per-link network settings, such as latency, from a trace's header. Invalid entries are skipped. */
import type { TraceCluster } from "../format/events.ts";

/** A one-way network link between two sids. If `from` or `to` is omitted, it stands for any server. */
export interface Link {
  readonly from?: number;
  readonly to?: number;
}

/** Parses a JSON list of network links, such as `[{ "from": 1, "to": 2 }]`. Invalid items are skipped. */
export function parseLinks(value: unknown): Link[] {
  return objectsIn(value).flatMap(({ from, to }) => {
    const link = { ...(typeof from === "number" && { from }), ...(typeof to === "number" && { to }) };
    return "from" in link || "to" in link ? [link] : [];
  });
}

/** Returns the links that deliver nothing: those in `network.cut`, and those with 100% loss in `network.slow`. */
export function initiallyCutLinks(cluster: TraceCluster): Link[] {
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

/** Lists the pairs of servers that `link` connects and `removed` does not. */
function subtractLink(link: Link, removed: Link, sids: readonly number[]): Link[] {
  const senders = link.from === undefined ? sids : [link.from];
  const receivers = link.to === undefined ? sids : [link.to];
  const pairs = senders.flatMap((from) => receivers.map((to) => ({ from, to })));
  return pairs.filter(({ from, to }) => from !== to && !linkConnects(removed, from, to));
}

export function linkConnects(link: Link, from: number, to: number): boolean {
  return (link.from ?? from) === from && (link.to ?? to) === to;
}

/** Returns a link's minimum and maximum latency in ms, or undefined if the link uses the network's default. */
export function linkLatency(cluster: TraceCluster, from: number, to: number): readonly [number, number] | undefined {
  const slow = objectsIn(networkOf(cluster)["slow"]).filter(({ latency }) => latency !== undefined);
  const own = slow.findLast((entry) => parseLinks([entry]).some((link) => linkConnects(link, from, to)));
  const [min, max = min] = [own?.["latency"]].flat();
  return typeof min === "number" && typeof max === "number" ? [min, max] : undefined;
}

function networkOf({ network }: TraceCluster): Readonly<Record<string, unknown>> {
  return objectsIn([network])[0] ?? {};
}

function objectsIn(value: unknown): Readonly<Record<string, unknown>>[] {
  return Array.isArray(value) ? value.filter((item) => typeof item === "object" && item !== null) : [];
}
