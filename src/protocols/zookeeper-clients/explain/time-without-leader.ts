import { measureTimeWithoutService } from "../../../compare/time-without-service.ts";
import type { ProtocolTrace } from "../../../trace/format/non-zookeeper-event-types.ts";

/** Measures the time without a leader that can reach ZooKeeper. */
export function measureZnodeOutages(trace: ProtocolTrace): ReturnType<typeof measureTimeWithoutService> {
  return measureTimeWithoutService(trace, {
    canServe: (leader, reachability) => reachability.reachesZooKeeper(leader),
  });
}
