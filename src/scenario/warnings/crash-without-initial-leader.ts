import { isMapping } from "../../parsers/object-type-guards.ts";
import type { Cluster } from "../model/cluster.ts";
import type { Description } from "../model/unvalidated-scenario.ts";

/**
 * Detects that the user passed `--fail` but probably forgot `--leader`. Returns the sids given to `--fail`, or
 * undefined if there is nothing to warn about.
 *
 * Without `--leader`, the servers elect a leader before the crash, and all copy its data. So the different zxids that
 * the user gave have no effect on the election after the crash.
 */
export function findFailWithoutLeader({ data, place }: Description, cluster: Cluster): readonly number[] | undefined {
  const writtenStepCount = isMapping(data) && Array.isArray(data["steps"]) ? data["steps"].length : 0;
  const [start, fail] = cluster.steps.map(({ action }) => action);
  if (cluster.steps.length === writtenStepCount || start?.kind !== "start" || fail?.kind !== "fail") return undefined;
  // The warning about a forgotten `--leader` applies only to a crash that comes from the `--fail` flag. It also does
  // not apply with `until: elected`. In that mode, followers never copy the leader's data, so the user's zxids still
  // matter after the crash.
  if (place(["steps", 0]).path !== "--fail" || cluster.until === "elected") return undefined;
  // Some servers are down from the beginning, and `--fail` crashes another one later. Assume that this order of events
  // is deliberate, and skip the warning about a forgotten `--leader`.
  if (start.sids.length < cluster.servers.length) return undefined;
  return new Set(cluster.servers.map(({ zxid }) => zxid)).size > 1 ? fail.sids : undefined;
}
