/**
 * Detects tables that list only the running servers. Articles omit crashed servers, which still count for the quorum.
 */
import type { Cluster } from "../model/cluster.ts";
import type { Description } from "../model/description.ts";

/** The sids in a table, and the likely size (`of`) of the whole ensemble. */
export interface MissingServers {
  readonly sids: readonly number[];
  readonly of: number;
}

/**
 * Detects gaps in a table's sids, assuming an odd ensemble size. Returns undefined if there are none, or if the table
 * already has a leader or servers that are down.
 */
export function findMissingServers(
  { isTable }: Description,
  { servers, leader, steps }: Cluster,
): MissingServers | undefined {
  const [first, ...others] = steps;
  const sids = servers.map(({ sid }) => sid);
  const isWhole = first?.action.kind === "start" && first.action.sids.length === sids.length && others.length === 0;
  if (!isTable || leader !== null || !isWhole || sids.length < 2) return undefined;
  const [least = 0, most = 0] = [sids[0], sids.at(-1)];
  const of = most % 2 === 0 ? most + 1 : most;
  // Warn only if the sids count from 1 and the listed servers would be a majority of the larger ensemble.
  return least > 0 && of > sids.length && sids.length * 2 > of ? { sids, of } : undefined;
}
