import { initialServerStates } from "../../core/trace/cluster/servers.ts";
import type { AnyEvent, ProtocolTrace, RoleEvent } from "../../core/trace/format/protocol-events.ts";
import { ActiveTimeClock } from "../../core/trace/trackers/active-time.ts";
import { Reachability } from "../../core/trace/trackers/reachability.ts";
import type { Summary } from "./results.ts";

export interface ServiceRequirements {
  /** Whether the leader can reach what it needs, such as a majority of the servers. */
  canServe(leader: number, reachability: Reachability): boolean;
  /** Whether this event lets a new leader serve. By default, it serves as soon as it is elected. */
  startsServing?(event: AnyEvent): boolean;
}

type Times = Required<Pick<Summary, "withoutServiceMs" | "withoutServiceUntil">>;

/** Idle time at the end of a scenario step does not count. */
export function measureTimeWithoutService(
  { header: { cluster }, events }: ProtocolTrace,
  needs: ServiceRequirements,
): Times {
  const states = initialServerStates(cluster);
  const reachability = new Reachability(cluster, states);
  const leading = new Set([...states].flatMap(([sid, state]) => (state === "LEADING" ? [sid] : [])));
  const serving = new Set(leading);
  const isServed = () => [...serving].some((sid) => needs.canServe(sid, reachability));
  const clock = new ActiveTimeClock();
  let served = isServed();
  let wasServed = served;
  let total = 0;
  let step = 0;
  /** Whether only another scenario step can end the outage. */
  let isStuck = false;
  let until: number | null = null;
  for (const event of events as readonly AnyEvent[]) {
    if (event.type === "message") continue;
    const passed = clock.add(event);
    if (wasServed && !served) total += passed;
    if (event.type === "step") step++;
    if (event.type === "settled") isStuck = wasServed && !served;
    const hasChanged = reachability.add(event);
    if (event.type === "state") onStateChange(event as RoleEvent);
    else if (needs.startsServing?.(event) && "sid" in event && leading.has(event.sid as number)) {
      serving.add(event.sid as number);
    } else if (!hasChanged) continue;
    served = isServed();
    wasServed ||= served;
    if (served && isStuck) until = step;
    if (served) isStuck = false;
  }
  return { withoutServiceMs: served ? total : null, withoutServiceUntil: served ? until : null };

  function onStateChange({ sid, to }: RoleEvent): void {
    if (to !== "LEADING") {
      leading.delete(sid);
      serving.delete(sid);
      return;
    }
    leading.add(sid);
    if (!needs.startsServing) serving.add(sid);
  }
}
