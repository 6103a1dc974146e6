import { isMapping } from "../../parsers/plain-data.ts";
import type { Cluster } from "../model/cluster.ts";
import type { Description } from "../model/description.ts";

/**
 * Detects `--fail` without `--leader` on servers with different zxids. All servers first elect a leader and synchronize
 * their zxids, and only then fail. A user who meant "these servers are already down" would expect a different winner.
 *
 * @returns the servers that fail
 */
export function findFailWithoutLeader({ data, place }: Description, cluster: Cluster): readonly number[] | undefined {
  const written = isMapping(data) && Array.isArray(data["steps"]) ? data["steps"].length : 0;
  const [start, fail] = cluster.steps.map(({ action }) => action);
  if (cluster.steps.length === written || start?.kind !== "start" || fail?.kind !== "fail") return undefined;
  // Warn only about the `--fail` flag. Do not warn with `until: elected`, because the servers then never synchronize.
  if (place(["steps", 0]).path !== "--fail" || cluster.until === "elected") return undefined;
  // Do not warn if the scenario also uses `down`, because the user then knows how it differs from `--fail`.
  if (start.sids.length < cluster.servers.length) return undefined;
  return new Set(cluster.servers.map(({ zxid }) => zxid)).size > 1 ? fail.sids : undefined;
}
