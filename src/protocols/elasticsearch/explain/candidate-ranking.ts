/** Finds out which rule chose Elasticsearch's master in a trace: the newest cluster state, or just the lowest id. */
import { oncePerTrace, viewOf } from "../../../trace/trace-view.ts";
import { defaultOrder } from "../algorithm/options.ts";
import type { ZenTrace } from "./events-to-explanation-entries.ts";

/**
 * Returns which election rule an Elasticsearch trace uses. True means that the node with the newest cluster state wins.
 * False means that the node with the lowest id wins.
 */
export const ordersByStateVersion = oncePerTrace((trace: ZenTrace): boolean => {
  const given = trace.header.cluster["elasticsearch"];
  if (typeof given === "object" && given !== null && "order" in given) return given.order === "version";
  // A trace written by zk-elect 0.1 does not name its election rule, and always preferred the lowest id. Such a trace
  // shows itself when a candidate is ranked below another one despite having a newer cluster state.
  const isOld = viewOf(trace)
    .ofType("pinged")
    .some(({ event: { versions } }) => versions.some((version, at) => version > (versions[at - 1] ?? version)));
  return defaultOrder === "version" && !isOld;
});

/**
 * Checks whether the cluster state versions affected the ranking of the candidates for master. Returns false if only
 * the node ids mattered.
 */
export function isDecidedByStateVersion(trace: ZenTrace, versions: readonly number[]): boolean {
  return ordersByStateVersion(trace) && versions.some((version) => version !== versions[0]);
}
