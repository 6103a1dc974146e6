import { isMapping } from "../../formats/object-type-guards.ts";
import { hexZxid, parseZxid } from "../../zxid.ts";
import type { Cluster } from "../model/cluster.ts";
import { unknownZxid } from "../model/defaults.ts";
import type { ValidationIssue } from "../model/description.ts";
import type { ServerData } from "../schema/cluster-schema.ts";

/** An unknown zxid (`-`) is assumed to be fully up to date. */
export function fillUnknownZxids(
  servers: readonly ServerData[],
  report: (finding: ValidationIssue) => void,
): ServerData[] {
  const known = servers.flatMap(({ zxid, log }) => {
    const last = parseZxid(log?.at(-1) ?? zxid ?? 0);
    return typeof last === "bigint" ? [last] : [];
  });
  const highest = known.reduce((max, zxid) => (zxid > max ? zxid : max), 0n);
  return servers.map((server, index) => {
    if (server.zxid !== unknownZxid) return server;
    if (known.length === 0) report({ path: ["servers", index, "zxid"], fault: ["noOtherZxid"] });
    return { ...server, zxid: hexZxid(highest) };
  });
}

/** The servers whose zxid is unknown in `data`, and the zxid that was filled in. */
export function findAssumedZxids(
  data: unknown,
  cluster: Cluster,
): { readonly sids: number[]; readonly zxid: bigint } | undefined {
  const written = isMapping(data) && Array.isArray(data["servers"]) ? data["servers"].filter(isMapping) : [];
  const unknownSids = new Set(written.filter(({ zxid }) => zxid === unknownZxid).map(({ sid }) => sid));
  const servers = cluster.servers.filter(({ sid }) => unknownSids.has(sid));
  const [first] = servers;
  return first && { sids: servers.map(({ sid }) => sid), zxid: first.zxid };
}
