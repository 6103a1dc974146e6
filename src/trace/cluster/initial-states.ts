import type { ServerState, TraceCluster } from "../format/events.ts";

/**
 * Returns each server's state before the first trace event. A state given in the trace header is used as it is.
 *
 * Otherwise, a trace without an initial leader begins with all servers DOWN. With a leader, only the servers that have
 * a `start` step begin DOWN.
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
