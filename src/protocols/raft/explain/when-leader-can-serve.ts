import type { ServiceRequirements } from "../../../compare/time-without-service.ts";
import { majorityOf } from "../../../trace/cluster/quorum.ts";
import type { RaftTrace } from "./reconstruct-run-from-trace.ts";

/**
 * Defines when a Raft leader counts as able to serve clients. It must be able to reach a majority of the voters. A
 * newly elected leader must also have made its first commit.
 */
export function availabilityRequirementsOf({ header: { cluster } }: RaftTrace): ServiceRequirements {
  const voters = new Set(cluster.servers.flatMap(({ sid, role }) => (role === "participant" ? [sid] : [])));
  return {
    canServe: (leader, reachability) =>
      reachability.reachedBy(leader).filter((sid) => voters.has(sid)).length >= majorityOf(voters.size),
    startsServing: ({ type }) => type === "commit",
  };
}
