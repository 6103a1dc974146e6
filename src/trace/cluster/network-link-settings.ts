/** Reads the per-link network settings from a trace's header and steps. These values have not been validated. */
import type { TraceCluster } from "../format/events.ts";

/** A network link in one direction, from one sid to another. An omitted end matches every server. */
export interface Link {
  readonly from?: number;
  readonly to?: number;
}

/** Parses a list of links, skipping invalid items. */
export function parseLinks(value: unknown): Link[] {
  return mappingsIn(value).flatMap(({ from, to }) => {
    const link = { ...(typeof from === "number" && { from }), ...(typeof to === "number" && { to }) };
    return "from" in link || "to" in link ? [link] : [];
  });
}

/** Returns the links that are permanently cut or lose every message. */
export function initiallyCutLinks(cluster: TraceCluster): Link[] {
  const { cut, slow } = networkOf(cluster);
  return [...parseLinks(cut), ...parseLinks(mappingsIn(slow).filter(({ loss }) => loss === 1))];
}

export function linkConnects(link: Link, from: number, to: number): boolean {
  return (link.from ?? from) === from && (link.to ?? to) === to;
}

/** Returns a link's minimum and maximum latency in ms, or undefined if it has no latency of its own. */
export function linkLatency(cluster: TraceCluster, from: number, to: number): readonly [number, number] | undefined {
  const slow = mappingsIn(networkOf(cluster)["slow"]).filter(({ latency }) => latency !== undefined);
  const own = slow.findLast((entry) => parseLinks([entry]).some((link) => linkConnects(link, from, to)));
  const [min, max = min] = [own?.["latency"]].flat();
  return typeof min === "number" && typeof max === "number" ? [min, max] : undefined;
}

function networkOf({ network }: TraceCluster): Readonly<Record<string, unknown>> {
  return mappingsIn([network])[0] ?? {};
}

function mappingsIn(value: unknown): Readonly<Record<string, unknown>>[] {
  return Array.isArray(value) ? value.filter((item) => typeof item === "object" && item !== null) : [];
}
