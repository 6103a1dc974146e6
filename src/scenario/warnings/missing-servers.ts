/** Tables of the servers that are up: articles leave out those that have failed, and still count them. */
import type { Cluster } from "../model/cluster.ts";
import type { Description } from "../model/description.ts";

/** The servers of a table, and how many there may be with those that it leaves out. */
export interface MissingServers {
  readonly sids: readonly number[];
  readonly of: number;
}

/** Undefined where the table tells of servers that are down, or where no sid is missing up to an odd number of servers. */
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
  // Sids that are no count of the servers say nothing of others; and of too few nobody would tell an election.
  return least > 0 && of > sids.length && sids.length * 2 > of ? { sids, of } : undefined;
}
