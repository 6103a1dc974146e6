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
  // Do not warn unless the crash comes from the `--fail` flag. Do not warn with `until: elected` either: the servers
  // then keep the user's zxids, because the simulation skips synchronization.
  if (place(["steps", 0]).path !== "--fail" || cluster.until === "elected") return undefined;
  // Do not warn if some servers are down from the start. The user evidently knows that `--fail` means a later crash.
  if (start.sids.length < cluster.servers.length) return undefined;
  return new Set(cluster.servers.map(({ zxid }) => zxid)).size > 1 ? fail.sids : undefined;
}
