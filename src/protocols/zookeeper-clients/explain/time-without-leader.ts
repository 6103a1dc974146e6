import { measureTimeWithoutService } from "../../../compare/time-without-service.ts";
import type { ProtocolTrace } from "../../../trace/format/non-zookeeper-event-types.ts";

/**
 * Measures the time without a usable leader. A leader is usable only while it can reach ZooKeeper, because it will
 * otherwise lose its znode.
 */
export function measureZnodeOutages(trace: ProtocolTrace): ReturnType<typeof measureTimeWithoutService> {
  return measureTimeWithoutService(trace, {
    canServe: (leader, reachability) => reachability.reachesZooKeeper(leader),
  });
}
