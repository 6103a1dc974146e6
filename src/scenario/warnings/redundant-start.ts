/**
 * Detects a first step that starts all servers together. Such a step is redundant, so the user may have meant to start
 * the servers one by one.
 */

import { isMapping } from "../../parsers/object-guards.ts";
import type { Cluster } from "../model/cluster.ts";
import type { Description } from "../model/unvalidated-scenario.ts";

/**
 * Returns the sids if the scenario's first step starts all servers together. The user may have meant to start them one
 * by one.
 *
 * Returns undefined if the scenario has a `title`, because it was probably written with care. The same goes for a
 * scenario with `expect`, which already reports a surprising result.
 */
export function findRedundantStart(
  { data, implied = [], place }: Description,
  { servers }: Cluster,
): readonly number[] | undefined {
  const { steps, title, expect }: Readonly<Record<string, unknown>> = isMapping(data) ? data : {};
  const [first] = Array.isArray(steps) && title === undefined && expect === undefined ? steps : [];
  const start: unknown = isMapping(first) && !implied.includes("steps") ? first["start"] : undefined;
  // Do not warn if the step came from the `--start` flag. There, servers start together only if the user explicitly
  // joins them with `+`.
  if (!Array.isArray(start) || place(["steps", 0]).path?.startsWith("--")) return undefined;
  const sids = servers.map(({ sid }) => sid);
  return sids.length > 1 && sids.every((sid) => start.includes(sid)) ? sids : undefined;
}
