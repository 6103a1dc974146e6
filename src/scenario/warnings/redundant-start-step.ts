/**
 * Detects a first step that starts all servers together. That is the default anyway, so the user may have meant to
 * start them one by one.
 */

import { isMapping } from "../../parsers/object-type-guards.ts";
import type { Cluster } from "../model/cluster.ts";
import type { Description } from "../model/unvalidated-scenario.ts";

/**
 * Detects a redundant first scenario step that starts all servers at once, which is the default. Returns their sids for
 * a warning, or undefined if no warning is needed.
 *
 * A scenario gets no warning if it has a `title` (it was probably written with care) or `expect` (which already reports
 * a wrong result).
 */
export function findRedundantStart(
  { data, implied = [], place }: Description,
  { servers }: Cluster,
): readonly number[] | undefined {
  const { steps, title, expect }: Readonly<Record<string, unknown>> = isMapping(data) ? data : {};
  const [first] = Array.isArray(steps) && title === undefined && expect === undefined ? steps : [];
  const start: unknown = isMapping(first) && !implied.includes("steps") ? first["start"] : undefined;
  // Do not warn about a `start` step that comes from a flag, because `--start 1+2+3` clearly asks to start the servers
  // together.
  if (!Array.isArray(start) || place(["steps", 0]).path?.startsWith("--")) return undefined;
  const sids = servers.map(({ sid }) => sid);
  return sids.length > 1 && sids.every((sid) => start.includes(sid)) ? sids : undefined;
}
