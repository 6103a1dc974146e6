/** Single links of a network, as header and steps of a trace name them: anything may stand there. */
import type { TraceCluster } from "../format/events.ts";

/** One direction of one link, or of several: what is left out stands for all servers. */
export interface Link {
  readonly from?: number;
  readonly to?: number;
}

/** The links of a list; what is none is left out. */
export function parseLinks(value: unknown): Link[] {
  return mappingsIn(value).flatMap(({ from, to }) => {
    const link = { ...(typeof from === "number" && { from }), ...(typeof to === "number" && { to }) };
    return "from" in link || "to" in link ? [link] : [];
  });
}

/** Links over which nothing ever gets. */
export function initiallyCutLinks(cluster: TraceCluster): Link[] {
  const { cut, slow } = networkOf(cluster);
  return [...parseLinks(cut), ...parseLinks(mappingsIn(slow).filter(({ loss }) => loss === 1))];
}

export function linkConnects(link: Link, from: number, to: number): boolean {
  return (link.from ?? from) === from && (link.to ?? to) === to;
}

/** How long a message takes from one server to the other, in ms, where that link has a latency of its own. */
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
