import type { Cluster } from "../../scenario/model/cluster.ts";
import { Links } from "../network-links.ts";

/**
 * The servers that will vote after the first step, for rejecting a huge simulation before it runs. Returns 0 unless the
 * step starts a leaderless cluster or crashes the leader, and also if the election might not finish.
 */
export function countFirstElectionVoters(cluster: Cluster, up: readonly number[]): number {
  const { leader, network, steps } = cluster;
  const [step] = steps;
  if (!step || step.forMs !== undefined || network.loss === 1 || Links.of(cluster) !== null) return 0;
  const { action } = step;
  if (leader === null) return action.kind === "start" ? action.sids.length : 0;
  return action.kind === "fail" && action.sids.includes(leader) ? up.length - action.sids.length : 0;
}
