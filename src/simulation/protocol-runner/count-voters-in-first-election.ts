import type { Cluster } from "../../scenario/model/cluster.ts";
import { Links } from "../network-links.ts";

/**
 * Counts the voters in the election caused by a scenario's first step, so that a huge simulation can be rejected early.
 * Returns 0 if no election is sure to finish.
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
