/** Single links that a description names, as sentences take them. What stands in a trace may be anything. */

export interface LinkName {
  /** Absent: all servers. */
  readonly from?: number;
  readonly to?: number;
  /** Both directions of the link are meant. */
  readonly both?: true;
}

/** Links that are alike in how slow they are, and how much they lose. */
export interface SlowLinks {
  readonly links: readonly LinkName[];
  /** In ms. */
  readonly latency?: readonly [min: number, max: number];
  readonly loss?: number;
}

type Fields = Readonly<Record<string, unknown>>;

/** The links of a list; two that are the directions of one are told as one. */
export function parseLinkNames(value: unknown): LinkName[] {
  const names: LinkName[] = [];
  for (const { from, to } of objectsIn(value)) {
    const name = { ...(typeof from === "number" && { from }), ...(typeof to === "number" && { to }) };
    if (name.from === undefined && name.to === undefined) continue;
    const back = names.findIndex((one) => !one.both && one.from === name.to && one.to === name.from);
    if (back === -1) names.push(name);
    else names[back] = { ...names[back], both: true };
  }
  return names;
}

/** What `network` says of single links. */
export function parseNetworkLinks(network: unknown): {
  readonly slow: readonly SlowLinks[];
  readonly cut: readonly LinkName[];
} {
  const [{ slow, cut } = {}] = objectsIn([network]);
  const alike = new Map<string, Fields[]>();
  for (const link of objectsIn(slow)) {
    const key = JSON.stringify([link["latency"], link["loss"]]);
    alike.set(key, [...(alike.get(key) ?? []), link]);
  }
  return {
    slow: [...alike.values()].map((links) => {
      const [min, max = min] = [links[0]?.["latency"]].flat();
      const loss = links[0]?.["loss"];
      return {
        links: parseLinkNames(links),
        ...(typeof min === "number" && typeof max === "number" && { latency: [min, max] as const }),
        ...(typeof loss === "number" && { loss }),
      };
    }),
    cut: parseLinkNames(cut),
  };
}

function objectsIn(value: unknown): Fields[] {
  return Array.isArray(value) ? value.filter((item) => typeof item === "object" && item !== null) : [];
}
