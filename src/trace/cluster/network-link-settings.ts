import type { TraceCluster } from "../format/events.ts";

/** One direction. An omitted end stands for any server. */
export interface Link {
  readonly from?: number;
  readonly to?: number;
}

/** Invalid items are skipped. */
export function parseLinks(value: unknown): Link[] {
  return objectsIn(value).flatMap(({ from, to }) => {
    const link = { ...(typeof from === "number" && { from }), ...(typeof to === "number" && { to }) };
    return "from" in link || "to" in link ? [link] : [];
  });
}

/** Those in `network.cut`, and those with 100% loss in `network.slow`. */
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

function subtractLink(link: Link, removed: Link, sids: readonly number[]): Link[] {
  const senders = link.from === undefined ? sids : [link.from];
  const receivers = link.to === undefined ? sids : [link.to];
  const pairs = senders.flatMap((from) => receivers.map((to) => ({ from, to })));
  return pairs.filter(({ from, to }) => from !== to && !linkConnects(removed, from, to));
}

export function linkConnects(link: Link, from: number, to: number): boolean {
  return (link.from ?? from) === from && (link.to ?? to) === to;
}

/** The minimum and maximum in ms, or undefined if the link uses the network's default. */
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
