import { isMapping } from "../../parsers/plain-data.ts";
import type { Cluster } from "../model/cluster.ts";
import type { Description } from "../model/description.ts";

/**
 * Detects `--fail` right after an implicit first election between servers with different zxids. That election makes the
 * zxids equal, so the failure elects another leader than a user expects who meant "these servers have failed".
 *
 * @returns the servers that fail
 */
export function findFailWithoutLeader({ data, place }: Description, cluster: Cluster): readonly number[] | undefined {
  const written = isMapping(data) && Array.isArray(data["steps"]) ? data["steps"].length : 0;
  const [start, fail] = cluster.steps.map(({ action }) => action);
  if (cluster.steps.length === written || start?.kind !== "start" || fail?.kind !== "fail") return undefined;
  // With `until: elected` no data is copied.
  if (place(["steps", 0]).path !== "--fail" || cluster.until === "elected") return undefined;
  // The user who has written `down` knows the difference.
  if (start.sids.length < cluster.servers.length) return undefined;
  return new Set(cluster.servers.map(({ zxid }) => zxid)).size > 1 ? fail.sids : undefined;
}
