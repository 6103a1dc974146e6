import { isMapping } from "../../parsers/object-type-guards.ts";
import type { Cluster } from "../model/cluster.ts";
import type { Description } from "../model/unvalidated-scenario.ts";

/**
 * Detects a likely mistake: `--fail 3` without `--leader`. The user probably expects an election without S3. In fact,
 * all servers first elect a leader and copy its data, and only then does S3 crash. If their zxids differed, the next
 * election can have an unexpected winner.
 *
 * @returns the sids of the servers that fail
 */
export function findFailWithoutLeader({ data, place }: Description, cluster: Cluster): readonly number[] | undefined {
  const writtenStepCount = isMapping(data) && Array.isArray(data["steps"]) ? data["steps"].length : 0;
  const [start, fail] = cluster.steps.map(({ action }) => action);
  if (cluster.steps.length === writtenStepCount || start?.kind !== "start" || fail?.kind !== "fail") return undefined;
  // Warn only if the crash comes from the `--fail` flag. With `until: elected` there is no surprise, because the
  // servers never copy the leader's data.
  if (place(["steps", 0]).path !== "--fail" || cluster.until === "elected") return undefined;
  // Do not warn if some servers are `down` from the start. The user then evidently knows that `--fail` means a later
  // crash.
  if (start.sids.length < cluster.servers.length) return undefined;
  return new Set(cluster.servers.map(({ zxid }) => zxid)).size > 1 ? fail.sids : undefined;
}
