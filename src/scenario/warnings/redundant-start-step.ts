/**
 * This file detects a likely mistake in a scenario. `start: [1, 2, 3]` starts the servers at the same time, but the
 * user may have meant one after another.
 */

import { isMapping } from "../../formats/object-type-guards.ts";
import type { Cluster } from "../model/cluster.ts";
import type { Description } from "../model/description.ts";

/**
 * Detects a needless first step that starts all servers at once, which happens by default anyway. Returns their sids
 * for a warning, or undefined.
 *
 * A scenario with a `title` or an `expect` field gets no warning, because its author probably knows what the step does.
 */
export function findRedundantStart(
  { data, implied = [], place }: Description,
  { servers }: Cluster,
): readonly number[] | undefined {
  const { steps, title, expect }: Readonly<Record<string, unknown>> = isMapping(data) ? data : {};
  const [first] = Array.isArray(steps) && title === undefined && expect === undefined ? steps : [];
  const start: unknown = isMapping(first) && !implied.includes("steps") ? first["start"] : undefined;
  // A step that comes from the flag `--start 1+2+3` is not a mistake: the `+` explicitly means "at the same time".
  if (!Array.isArray(start) || place(["steps", 0]).path?.startsWith("--")) return undefined;
  const sids = servers.map(({ sid }) => sid);
  return sids.length > 1 && sids.every((sid) => start.includes(sid)) ? sids : undefined;
}
