import { sortUnique } from "../../lists.ts";
import type { TraceServer, Vote } from "../format/events.ts";

export function hasAssumedZxid({ assumed }: Pick<TraceServer, "assumed">): boolean {
  return assumed?.includes("zxid") === true;
}

/** The candidates of `votes` whose zxid the scenario did not give. A server that has synchronized since is not among them. */
export function findAssumed(servers: readonly TraceServer[], votes: readonly Vote[]): number[] {
  const assumed = servers.filter(hasAssumedZxid);
  const isAssumed = ({ leader, zxid, peerEpoch }: Vote) =>
    assumed.some((server) => server.sid === leader && server.zxid === zxid && server.epoch === peerEpoch);
  return sortUnique(votes.filter(isAssumed).flatMap(({ leader }) => leader ?? []));
}
