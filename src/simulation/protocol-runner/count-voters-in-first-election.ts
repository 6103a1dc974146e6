import type { Cluster } from "../../scenario/model/cluster.ts";
import { Links } from "../network-links.ts";

/**
 * Returns the number of voters in the election that a scenario's first step causes. This lets the caller reject a huge
 * simulation before it starts. Returns 0 if there is no such election, or it might not finish.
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
