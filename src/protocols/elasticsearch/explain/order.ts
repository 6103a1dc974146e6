/** By which rule a round of pings put the candidates in order. */
import { oncePerTrace, viewOf } from "../../../trace/view/trace-view.ts";
import { defaultOrder } from "../rules/options.ts";
import type { ZenTrace } from "./collect-facts.ts";

/** Whether the newest cluster state comes before the lowest id. */
export const ordersByStateVersion = oncePerTrace((trace: ZenTrace): boolean => {
  const given = trace.header.cluster["elasticsearch"];
  if (typeof given === "object" && given !== null && "order" in given) return given.order === "version";
  // A trace of version 0.1 has the lowest id first where its description does not say otherwise.
  const isOld = viewOf(trace)
    .ofType("pinged")
    .some(({ event: { versions } }) => versions.some((version, at) => version > (versions[at - 1] ?? version)));
  return defaultOrder === "version" && !isOld;
});

/**
 * Whether the version of the cluster state had a say: it counts, and not all of those seen had the same one. Else the id
 * alone decided.
 */
export function isDecidedByStateVersion(trace: ZenTrace, versions: readonly number[]): boolean {
  return ordersByStateVersion(trace) && versions.some((version) => version !== versions[0]);
}
