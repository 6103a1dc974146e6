/**
 * Detects a first step that starts all servers together. That is the default, so the user may have meant one by one.
 */

import { isMapping } from "../../parsers/plain-data.ts";
import type { Cluster } from "../model/cluster.ts";
import type { Description } from "../model/description.ts";

/**
 * Returns the sids if the first step starts all servers together, which may be a mistake for one by one. Returns
 * undefined for a scenario with a `title`, which is assumed to be deliberate, or with `expect`, which already reports a
 * surprising result.
 */
export function findRedundantStart(
  { data, implied = [], place }: Description,
  { servers }: Cluster,
): readonly number[] | undefined {
  const { steps, title, expect }: Readonly<Record<string, unknown>> = isMapping(data) ? data : {};
  const [first] = Array.isArray(steps) && title === undefined && expect === undefined ? steps : [];
  const start: unknown = isMapping(first) && !implied.includes("steps") ? first["start"] : undefined;
  // `--start` is unambiguous, because it needs `+` to start servers together.
  if (!Array.isArray(start) || place(["steps", 0]).path?.startsWith("--")) return undefined;
  const sids = servers.map(({ sid }) => sid);
  return sids.length > 1 && sids.every((sid) => start.includes(sid)) ? sids : undefined;
}
