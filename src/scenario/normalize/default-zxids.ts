/** Servers of which nobody says what they logged last: they are taken to have as much as any other. */

import { isMapping } from "../../parsers/plain-data.ts";
import { hexZxid, parseZxid } from "../../zxid.ts";
import type { Cluster } from "../model/cluster.ts";
import { unknownZxid } from "../model/defaults.ts";
import type { ValidationIssue } from "../model/description.ts";
import type { ServerData } from "../schema/cluster-schema.ts";

/** The servers with the highest zxid of the others in place of each that is not known. */
export function fillUnknownZxids(
  servers: readonly ServerData[],
  report: (finding: ValidationIssue) => void,
): ServerData[] {
  const known = servers.flatMap(({ zxid, log }) => {
    const last = parseZxid(log?.at(-1) ?? zxid ?? 0);
    return typeof last === "bigint" ? [last] : [];
  });
  const highest = known.reduce((most, zxid) => (zxid > most ? zxid : most), 0n);
  return servers.map((server, index) => {
    if (server.zxid !== unknownZxid) return server;
    if (known.length === 0) report({ path: ["servers", index, "zxid"], fault: ["noOtherZxid"] });
    return { ...server, zxid: hexZxid(highest) };
  });
}

/**
 * The servers whose zxid a description leaves open, and what it is taken as.
 *
 * @param data what the cluster was made from
 */
export function findAssumedZxids(
  data: unknown,
  cluster: Cluster,
): { readonly sids: number[]; readonly zxid: bigint } | undefined {
  const written = isMapping(data) && Array.isArray(data["servers"]) ? data["servers"].filter(isMapping) : [];
  const open = new Set(written.filter(({ zxid }) => zxid === unknownZxid).map(({ sid }) => sid));
  const servers = cluster.servers.filter(({ sid }) => open.has(sid));
  const [first] = servers;
  return first && { sids: servers.map(({ sid }) => sid), zxid: first.zxid };
}
