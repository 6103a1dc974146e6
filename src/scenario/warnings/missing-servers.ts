import type { Cluster } from "../model/cluster.ts";
import type { Description } from "../model/description.ts";

/** `sids` are the listed servers, and `of` is the guessed total. */
export interface MissingServers {
  readonly sids: readonly number[];
  readonly of: number;
}

/** A table may omit crashed servers: sids 1, 2 and 4 suggest an ensemble of 5, because the size is usually odd. */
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
  // The guess assumes that sids start at 1, and is trusted only if the listed servers are a majority.
  return lowestSid > 0 && of > sids.length && sids.length * 2 > of ? { sids, of } : undefined;
}
