/** Finds out which rule chose Elasticsearch's master in a trace: the newest cluster state, or just the lowest id. */
import { oncePerTrace, viewOf } from "../../../trace/query/trace-indexed-by-step-and-type.ts";
import { defaultOrder } from "../algorithm/options.ts";
import type { ZenTrace } from "./events-to-explanation-entries.ts";

/** Whether the newest cluster state wins the elections in this trace. If false, the lowest id wins. */
export const ordersByStateVersion = oncePerTrace((trace: ZenTrace): boolean => {
  const given = trace.header.cluster["elasticsearch"];
  if (typeof given === "object" && given !== null && "order" in given) return given.order === "version";
  // Detect a trace from zk-elect 0.1, which ranked Elasticsearch's candidates by id instead of by cluster state.
  const isOld = viewOf(trace)
    .ofType("pinged")
    .some(({ event: { versions } }) => versions.some((version, at) => version > (versions[at - 1] ?? version)));
  return defaultOrder === "version" && !isOld;
});

/** Whether the master won because it had the newest cluster state. False if only the ids decided the election. */
export function isDecidedByStateVersion(trace: ZenTrace, versions: readonly number[]): boolean {
  return ordersByStateVersion(trace) && versions.some((version) => version !== versions[0]);
}
