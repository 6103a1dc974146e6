import { measureTimeWithoutService } from "../../../compare/time-without-service.ts";
import type { ProtocolTrace } from "../../../trace/format/protocol-events.ts";

/** A leader that is cut off from ZooKeeper does not count as working. */
export function measureZnodeOutages(trace: ProtocolTrace): ReturnType<typeof measureTimeWithoutService> {
  return measureTimeWithoutService(trace, {
    canServe: (leader, reachability) => reachability.reachesZooKeeper(leader),
  });
}
