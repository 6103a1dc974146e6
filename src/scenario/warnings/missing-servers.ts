/** Detects a user's server table that seems to omit crashed servers, which would make the quorum size wrong. */
import type { Cluster } from "../model/cluster.ts";
import type { Description } from "../model/description.ts";

/**
 * Data for the warning that a user's table seems to omit servers, as in "only 3 of 5 are listed". `sids` are the listed
 * servers, and `of` is the guessed total.
 */
export interface MissingServers {
  readonly sids: readonly number[];
  readonly of: number;
}

/**
 * Guesses whether a user's table omits servers. For example, sids 1, 2 and 4 suggest an ensemble of 5, because the size
 * is usually odd.
 */
export function findMissingServers(
  { isTable }: Description,
  { servers, leader, steps }: Cluster,
): MissingServers | undefined {
  const [first, ...others] = steps;
  const sids = servers.map(({ sid }) => sid);
  const startsAllServers =
    first?.action.kind === "start" && first.action.sids.length === sids.length && others.length === 0;
  if (!isTable || leader !== null || !startsAllServers || sids.length < 2) return undefined;
  const [lowestSid = 0, highestSid = 0] = [sids[0], sids.at(-1)];
  const of = highestSid % 2 === 0 ? highestSid + 1 : highestSid;
  // `of` is the ensemble size, guessed from the highest sid. The guess assumes that sids start at 1, so it is not used
  // if there is a sid 0. It is also trusted only if the listed servers are a majority, such as 3 of 5.
  return lowestSid > 0 && of > sids.length && sids.length * 2 > of ? { sids, of } : undefined;
}
