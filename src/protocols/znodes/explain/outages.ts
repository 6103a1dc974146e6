import { measureTimeWithoutService } from "../../../compare/service-times.ts";
import type { ProtocolTrace } from "../../../trace/format/protocol-events.ts";

/** Who leads by a znode does so with ZooKeeper behind it: while it does not reach that, its znode is about to go. */
export function measureZnodeOutages(trace: ProtocolTrace): ReturnType<typeof measureTimeWithoutService> {
  return measureTimeWithoutService(trace, {
    isServed: (leader, reachability) => reachability.reachesZooKeeper(leader),
  });
}
