import type { ClusterView } from "../../../simulation/protocol-runner/protocol.ts";
import type { Client } from "./client-session.ts";
import { pingIntervalMs, readTimeoutMs } from "./sessions.ts";
import type { Store } from "./znodes-and-sessions-state.ts";

/** Whether it is certain that no session will begin or expire. `latencyMs` is the maximum message latency. */
export function areSessionsStable(
  { sessions }: Store,
  servers: readonly { readonly sid: number; readonly client: Client }[],
  { running, reachable }: Pick<ClusterView<unknown>, "running" | "reachable">,
  latencyMs: number,
): boolean {
  const up = servers.filter(({ sid }) => running(sid));
  return (
    sessions.size === up.length &&
    up.every(({ sid, client: { session, suspended, timeoutMs } }) => {
      // The reply to each ping must arrive before the client's read timeout.
      const inTime = pingIntervalMs(timeoutMs) + 2 * latencyMs < readTimeoutMs(timeoutMs);
      const alive = session !== null && sessions.get(session)?.sid === sid && !suspended;
      return alive && inTime && reachable(sid, "zookeeper");
    })
  );
}
