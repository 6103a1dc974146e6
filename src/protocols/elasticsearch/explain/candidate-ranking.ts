/**
 * Determines from a trace whether Elasticsearch's master candidates were ranked by cluster state version or only by id.
 */
import { oncePerTrace, viewOf } from "../../../trace/query/trace-indexed-by-step-and-type.ts";
import { defaultOrder } from "../algorithm/options.ts";
import type { ZenTrace } from "./events-to-explanation-entries.ts";

/** Whether candidates are ranked by cluster state version first, instead of only by lowest id. */
export const ordersByStateVersion = oncePerTrace((trace: ZenTrace): boolean => {
  const given = trace.header.cluster["elasticsearch"];
  if (typeof given === "object" && given !== null && "order" in given) return given.order === "version";
  // Detect a trace from zk-elect 0.1, which ranked candidates by id. Its candidates are not always sorted by cluster
  // state version.
  const isOld = viewOf(trace)
    .ofType("pinged")
    .some(({ event: { versions } }) => versions.some((version, at) => version > (versions[at - 1] ?? version)));
  return defaultOrder === "version" && !isOld;
});

/** Whether the candidates were ranked by cluster state version, and their versions differed. */
export function isDecidedByStateVersion(trace: ZenTrace, versions: readonly number[]): boolean {
  return ordersByStateVersion(trace) && versions.some((version) => version !== versions[0]);
}
