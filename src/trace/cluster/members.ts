import type { MembersEvent, TraceCluster, TraceServer } from "../format/events.ts";

type Lists = Pick<MembersEvent, "voters" | "observers">;

/** Servers after their membership has changed: whoever is on neither list has no vote, and is no member. */
export function applyMembership<Server extends Pick<TraceServer, "sid" | "role" | "member">>(
  servers: readonly Server[],
  { voters, observers = [] }: Lists,
): Server[] {
  return servers.map(({ member: _, ...server }) => {
    const role = voters.includes(server.sid) ? "participant" : "observer";
    const isMember = role === "participant" || observers.includes(server.sid);
    return { ...server, role, ...(!isMember && { member: false }) } as Server;
  });
}

/** The ensemble after that. */
export function applyMembershipToCluster(cluster: TraceCluster, lists: Lists): TraceCluster {
  return { ...cluster, servers: applyMembership(cluster.servers, lists) };
}
