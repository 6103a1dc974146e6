import { isMapping } from "../../parsers/object-guards.ts";
import type { Cluster } from "../model/cluster.ts";
import type { Description } from "../model/unvalidated-scenario.ts";

/**
 * Detects a likely misuse of `--fail`: the servers have different zxids, and no `--leader` is given. The servers then
 * elect a leader and synchronize before any of them fails. A user who meant "these servers are already down" would
 * expect a different winner.
 *
 * @returns the sids of the servers that fail
 */
export function findFailWithoutLeader({ data, place }: Description, cluster: Cluster): readonly number[] | undefined {
  const written = isMapping(data) && Array.isArray(data["steps"]) ? data["steps"].length : 0;
  const [start, fail] = cluster.steps.map(({ action }) => action);
  if (cluster.steps.length === written || start?.kind !== "start" || fail?.kind !== "fail") return undefined;
  // Warn only about the `--fail` flag. Do not warn with `until: elected`, because the servers then never synchronize.
  if (place(["steps", 0]).path !== "--fail" || cluster.until === "elected") return undefined;
  // Do not warn if the scenario also lists servers as `down`. That user already knows the difference between `down` and
  // `--fail`.
  if (start.sids.length < cluster.servers.length) return undefined;
  return new Set(cluster.servers.map(({ zxid }) => zxid)).size > 1 ? fail.sids : undefined;
}
