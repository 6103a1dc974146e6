import type { ServiceRequirements } from "../../../compare/service-times.ts";
import { majorityOf } from "../../../trace/cluster/quorum.ts";
import type { RaftTrace } from "./analyze-run.ts";

/** A leader can commit from when it has committed the first entry of its term, as long as it reaches a majority that runs. */
export function availabilityRequirementsOf({ header: { cluster } }: RaftTrace): ServiceRequirements {
  const voters = new Set(cluster.servers.flatMap(({ sid, role }) => (role === "participant" ? [sid] : [])));
  return {
    isServed: (leader, reachability) =>
      reachability.reachedBy(leader).filter((sid) => voters.has(sid)).length >= majorityOf(voters.size),
    begins: ({ type }) => type === "commit",
  };
}
