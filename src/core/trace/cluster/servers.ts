import type { Header, MembersEvent, ServerState, TraceCluster, TraceServer } from "../format/events.ts";

/** With more servers than this, tables combine servers into groups and omit individual notifications. */
export const condenseThreshold = 9;

/** Without an initial leader, all servers begin DOWN. With one, only those that have a `start` step do. */
export function initialServerStates({ servers, leader, steps }: TraceCluster): Map<number, ServerState> {
  const late = startedLater(steps);
  return new Map(
    servers.map(({ sid, role, state }) => {
      if (state !== undefined) return [sid, state];
      if (leader == null || late.has(sid)) return [sid, "DOWN"];
      if (sid === leader) return [sid, "LEADING"];
      return [sid, role === "observer" ? "OBSERVING" : "FOLLOWING"];
    }),
  );
}

function startedLater(steps: unknown): Set<number> {
  if (!Array.isArray(steps)) return new Set();
  return new Set(steps.flatMap((step) => (Array.isArray(step?.start) ? step.start : [])));
}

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

export function expectedLeader({ cluster }: Header): number | null {
  const leader = (cluster["expect"] as { leader?: unknown } | null | undefined)?.leader;
  return typeof leader === "number" ? leader : null;
}
