/**
 * Detects a first step that starts all servers together. That is the default anyway, so the user may have meant to
 * start them one by one.
 */

import { isMapping } from "../../parsers/object-type-guards.ts";
import type { Cluster } from "../model/cluster.ts";
import type { Description } from "../model/unvalidated-scenario.ts";

/**
 * Returns the sids to warn about if a scenario's first step starts all servers at once, which is already the default. A
 * scenario with `title` or `expect` is assumed to do so on purpose.
 */
export function findRedundantStart(
  { data, implied = [], place }: Description,
  { servers }: Cluster,
): readonly number[] | undefined {
  const { steps, title, expect }: Readonly<Record<string, unknown>> = isMapping(data) ? data : {};
  const [first] = Array.isArray(steps) && title === undefined && expect === undefined ? steps : [];
  const start: unknown = isMapping(first) && !implied.includes("steps") ? first["start"] : undefined;
  // Do not warn about `--start 1+2+3`, because that flag clearly asks to start the servers together.
  if (!Array.isArray(start) || place(["steps", 0]).path?.startsWith("--")) return undefined;
  const sids = servers.map(({ sid }) => sid);
  return sids.length > 1 && sids.every((sid) => start.includes(sid)) ? sids : undefined;
}
