import type { Cluster } from "../../scenario/model/cluster.ts";
import type { ResultEvent, TraceEvent } from "../../trace/format/events.ts";
import { Simulation } from "./simulation-loop.ts";

/**
 * Simulates a cluster's scenario steps with ZooKeeper's election and Zab.
 *
 * The same cluster produces the same events and result on any machine, because time is virtual and all randomness comes
 * from the cluster's seed.
 *
 * @param emit called with each event as it happens; omit it for a faster run
 * @param givesUp whether to throw as soon as the election is stalled, instead of at the event limit
 * @returns the last line of the trace, with the leader and each server's final state
 * @throws InputError if the cluster does not settle within the event limit
 */
export function simulate(cluster: Cluster, emit?: (event: TraceEvent) => void, givesUp = false): ResultEvent {
  const simulation = new Simulation(cluster, emit);
  cluster.steps.forEach((step, index) => {
    simulation.run(step, index, givesUp);
  });
  return simulation.result();
}
