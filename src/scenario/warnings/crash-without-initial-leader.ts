import { isMapping } from "../../parsers/object-type-guards.ts";
import type { Cluster } from "../model/cluster.ts";
import type { Description } from "../model/unvalidated-scenario.ts";

/**
 * Returns the sids given to `--fail` if the user probably forgot `--leader`.
 *
 * Without `--leader`, all servers copy the first winner's data before the crash, so the user's zxids no longer decide
 * the next election.
 */
export function findFailWithoutLeader({ data, place }: Description, cluster: Cluster): readonly number[] | undefined {
  const writtenStepCount = isMapping(data) && Array.isArray(data["steps"]) ? data["steps"].length : 0;
  const [start, fail] = cluster.steps.map(({ action }) => action);
  if (cluster.steps.length === writtenStepCount || start?.kind !== "start" || fail?.kind !== "fail") return undefined;
  // Warn only about `--fail`, and only if the servers get far enough to copy the first leader's data.
  if (place(["steps", 0]).path !== "--fail" || cluster.until === "elected") return undefined;
  // Do not warn if some servers are `down` from the start, because the user then knows that `--fail` is a later crash.
  if (start.sids.length < cluster.servers.length) return undefined;
  return new Set(cluster.servers.map(({ zxid }) => zxid)).size > 1 ? fail.sids : undefined;
}
