import type { ServiceRequirements } from "../../../compare/time-without-service.ts";
import { majorityOf } from "../../../trace/cluster/quorum.ts";
import type { RaftTrace } from "./reconstruct-run-from-trace.ts";

/** A leader can serve while it reaches a majority. A new leader must also have made its first commit. */
export function availabilityRequirementsOf({ header: { cluster } }: RaftTrace): ServiceRequirements {
  const voters = new Set(cluster.servers.flatMap(({ sid, role }) => (role === "participant" ? [sid] : [])));
  return {
    canServe: (leader, reachability) =>
      reachability.reachedBy(leader).filter((sid) => voters.has(sid)).length >= majorityOf(voters.size),
    startsServing: ({ type }) => type === "commit",
  };
}
