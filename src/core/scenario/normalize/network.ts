import type { Path } from "../../errors/field-path.ts";
import { summarizeSids } from "../../errors/quote-value.ts";
import type { Cluster, LinkEnds, Network, SlowLink, Timing } from "../model/cluster.ts";
import { defaultNetwork, defaultTiming } from "../model/defaults.ts";
import type { Report } from "../model/description.ts";
import type { ClusterData } from "../schema/cluster-schema.ts";

/** Without `sids`, the links are not checked. */
export function normalizeNetwork(
  data: ClusterData["network"] = {},
  sids: readonly number[] | undefined,
  report: Report,
): Network {
  const { latency, slow, cut, ...others } = data;
  if (sids) {
    checkLinks(slow ?? [], ["network", "slow"], sids, report);
    checkLinks(cut ?? [], ["network", "cut"], sids, report);
  }
  return {
    ...defaultNetwork,
    ...others,
    ...(latency !== undefined && { latency: latencyOf(latency, ["network"], report) }),
    ...(slow && { slow: slow.flatMap((link, index) => slowLinks(link, ["network", "slow", index], report)) }),
    ...(cut && { cut: cut.flatMap(expandLinkDirections) }),
  };
}

type Latency = NonNullable<NonNullable<ClusterData["network"]>["latency"]>;

function latencyOf(latency: Latency, path: Path, report: Report): Network["latency"] {
  const [min, max] = typeof latency === "number" ? [latency, latency] : latency;
  if (min > max) report({ path: [...path, "latency"], fault: ["latencyReversed", min, max] });
  return { min, max };
}

type SlowData = NonNullable<NonNullable<ClusterData["network"]>["slow"]>[number];

function slowLinks(link: SlowData, path: Path, report: Report): SlowLink[] {
  const { latency, loss } = link;
  if (latency === undefined && loss === undefined) report({ path, fault: ["linkAsUsual"] });
  const conditions = {
    ...(latency !== undefined && { latency: latencyOf(latency, path, report) }),
    ...(loss !== undefined && { loss }),
  };
  return expandLinkDirections(link).map((ends) => ({ ...ends, ...conditions }));
}

export function normalizeTiming(data: ClusterData["timing"] = {}, report: Report): Timing {
  const timing = { ...defaultTiming, ...data };
  const { minNotificationInterval: min, maxNotificationInterval: max } = timing;
  if (min > max) {
    const field = data.maxNotificationInterval === undefined ? "minNotificationInterval" : "maxNotificationInterval";
    report({ path: ["timing", field], fault: ["intervalsReversed", min, max] });
  }
  return timing;
}

export function withSeed(cluster: Cluster, seed: number): Cluster {
  return seed === cluster.network.seed ? cluster : { ...cluster, network: { ...cluster.network, seed } };
}

export type NamedLink = LinkEnds | { readonly between: readonly [number, number] };

export function expandLinkDirections(link: NamedLink): LinkEnds[] {
  if ("between" in link) {
    const [a, b] = link.between;
    return [
      { from: a, to: b },
      { from: b, to: a },
    ];
  }
  const { from, to } = link;
  return [{ ...(from !== undefined && { from }), ...(to !== undefined && { to }) }];
}

export function checkLinks(links: readonly NamedLink[], path: Path, sids: readonly number[], report: Report): void {
  for (const [index, link] of links.entries()) {
    const at = [...path, index];
    const ends: [number | undefined, Path][] =
      "between" in link
        ? link.between.map((sid, end) => [sid, [...at, "between", end]])
        : [
            [link.from, [...at, "from"]],
            [link.to, [...at, "to"]],
          ];
    const named = ends.flatMap(([sid, where]) => (sid === undefined ? [] : [{ sid, where }]));
    const [one, other] = named;
    if (!one) report({ path: at, fault: ["linkNowhere"] });
    else if (one.sid === other?.sid) report({ path: at, fault: ["linkToItself"] });
    for (const { sid, where } of named) {
      if (!sids.includes(sid)) report({ path: where, fault: ["noServer", sid, summarizeSids(sids)] });
    }
  }
}
