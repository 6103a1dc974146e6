import { isMapping } from "../../formats/object-type-guards.ts";
import type { Cluster } from "../model/cluster.ts";
import type { Description } from "../model/description.ts";

/**
 * `start: [1, 2, 3]` starts all servers at once, as by default, so the user may have meant one after another. The
 * author of a scenario with a `title` or `expect` probably knows that.
 */
export function findRedundantStart(
  { data, implied = [], place }: Description,
  { servers }: Cluster,
): readonly number[] | undefined {
  const { steps, title, expect }: Readonly<Record<string, unknown>> = isMapping(data) ? data : {};
  const [first] = Array.isArray(steps) && title === undefined && expect === undefined ? steps : [];
  const start: unknown = isMapping(first) && !implied.includes("steps") ? first["start"] : undefined;
  // The `+` of `--start 1+2+3` explicitly means "at the same time".
  if (!Array.isArray(start) || place(["steps", 0]).path?.startsWith("--")) return undefined;
  const sids = servers.map(({ sid }) => sid);
  return sids.length > 1 && sids.every((sid) => start.includes(sid)) ? sids : undefined;
}
