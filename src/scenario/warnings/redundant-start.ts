/** A first step that starts everybody at once, as they would without it: who wrote it may have meant one after another. */

import { isMapping } from "../../parsers/plain-data.ts";
import type { Cluster } from "../model/cluster.ts";
import type { Description } from "../model/description.ts";

/**
 * These servers; undefined where nothing is likely to be mistaken. A scenario with a title is one that has been
 * tried, and who says what to expect hears of it anyway.
 *
 * @param cluster what the description means
 */
export function findRedundantStart(
  { data, implied = [], place }: Description,
  { servers }: Cluster,
): readonly number[] | undefined {
  const { steps, title, expect }: Readonly<Record<string, unknown>> = isMapping(data) ? data : {};
  const [first] = Array.isArray(steps) && title === undefined && expect === undefined ? steps : [];
  const start: unknown = isMapping(first) && !implied.includes("steps") ? first["start"] : undefined;
  // A flag says it with `+`.
  if (!Array.isArray(start) || place(["steps", 0]).path?.startsWith("--")) return undefined;
  const sids = servers.map(({ sid }) => sid);
  return sids.length > 1 && sids.every((sid) => start.includes(sid)) ? sids : undefined;
}
