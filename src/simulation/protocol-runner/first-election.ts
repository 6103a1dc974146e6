import type { Cluster } from "../../scenario/model/cluster.ts";
import { Links } from "../network-links.ts";

/**
 * Counts the servers that will vote in the election after a scenario's first step. The caller uses this to reject a
 * huge simulation before running it.
 *
 * Returns 0 unless the step starts a cluster that has no leader, or crashes the leader. Also returns 0 if the election
 * might not finish, for example because of cut links.
 *
 * @param up the servers that are up before the first step
 */
export function countFirstElectionVoters(cluster: Cluster, up: readonly number[]): number {
  const { leader, network, steps } = cluster;
  const [step] = steps;
  if (!step || step.forMs !== undefined || network.loss === 1 || Links.of(cluster) !== null) return 0;
  const { action } = step;
  if (leader === null) return action.kind === "start" ? action.sids.length : 0;
  return action.kind === "fail" && action.sids.includes(leader) ? up.length - action.sids.length : 0;
}
