import type { ServerState, TraceCluster } from "../format/events.ts";

/**
 * Returns each server's state before the first trace event. By default, a server is up only if the trace begins with a
 * leader and no later `start` step names that server.
 */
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

/** Returns the sids in the scenario's `start` steps. These servers are down until their step. */
function startedLater(steps: unknown): Set<number> {
  if (!Array.isArray(steps)) return new Set();
  return new Set(steps.flatMap((step) => (Array.isArray(step?.start) ? step.start : [])));
}
