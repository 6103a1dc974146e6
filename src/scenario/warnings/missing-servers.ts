/**
 * Detects a table that seems to list only the running servers. Articles often omit crashed servers, although the quorum
 * size depends on them.
 */
import type { Cluster } from "../model/cluster.ts";
import type { Description } from "../model/unvalidated-scenario.ts";

/** The sids in a table, and the likely size (`of`) of the whole ensemble. */
export interface MissingServers {
  readonly sids: readonly number[];
  readonly of: number;
}

/**
 * Guesses that a table omits some servers, for example if it lists only sids 1, 2 and 4. The ensemble is assumed to
 * have an odd size. Returns undefined if no sid is missing, or if the table marks a server as the leader or as down.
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
  // Warn only if the table has no sid 0, and its servers would still be a majority of the guessed, larger ensemble.
  return least > 0 && of > sids.length && sids.length * 2 > of ? { sids, of } : undefined;
}
