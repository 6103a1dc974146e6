import { oncePerTrace, viewOf } from "../../../trace/trace-view.ts";
import { defaultOrder } from "../algorithm/options.ts";
import type { ZenTrace } from "./events-to-explanation-entries.ts";

/** Whether the newest cluster state wins in this trace, rather than the lowest id. */
export const ordersByStateVersion = oncePerTrace((trace: ZenTrace): boolean => {
  const given = trace.header.cluster["elasticsearch"];
  if (typeof given === "object" && given !== null && "order" in given) return given.order === "version";
  // A trace of zk-elect 0.1 names no rule, and always preferred the lowest id. It shows when a candidate with a newer
  // cluster state is ranked below another.
  const isOld = viewOf(trace)
    .ofType("pinged")
    .some(({ event: { versions } }) => versions.some((version, at) => version > (versions[at - 1] ?? version)));
  return defaultOrder === "version" && !isOld;
});

export function isDecidedByStateVersion(trace: ZenTrace, versions: readonly number[]): boolean {
  return ordersByStateVersion(trace) && versions.some((version) => version !== versions[0]);
}
