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

/** Returns the links that are broken for the whole run: those in `network.cut`, and those with 100% loss. */
export function initiallyCutLinks(cluster: TraceCluster): Link[] {
  const { cut, slow } = networkOf(cluster);
  return [...parseLinks(cut), ...parseLinks(objectsIn(slow).filter(({ loss }) => loss === 1))];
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
