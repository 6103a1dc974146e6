import type { MembersEvent, TraceCluster, TraceServer } from "../format/events.ts";

type MemberLists = Pick<MembersEvent, "voters" | "observers">;

/** A removed server stays in the list with `member: false`, as an observer, because it no longer votes. */
export function applyMembership<Server extends Pick<TraceServer, "sid" | "role" | "member">>(
  servers: readonly Server[],
  { voters, observers = [] }: MemberLists,
): Server[] {
  return servers.map(({ member: _, ...server }) => {
    const role = voters.includes(server.sid) ? "participant" : "observer";
    const isMember = role === "participant" || observers.includes(server.sid);
    return { ...server, role, ...(!isMember && { member: false }) } as Server;
  });
}

export function applyMembershipToCluster(cluster: TraceCluster, lists: MemberLists): TraceCluster {
  return { ...cluster, servers: applyMembership(cluster.servers, lists) };
}
