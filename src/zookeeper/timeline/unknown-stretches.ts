import type { ServerState, StateEvent, TraceServer } from "../../trace/format/events.ts";
import type { ZooKeeperView } from "../../trace/view/zookeeper-view.ts";

/** A part of a trace in which the state of one server is unknown. Only traces from logs have such parts. */
export interface UnknownStretch {
  readonly sid: number;
  /**
   * `no-events`: the trace never shows the server's state. `before-log`: the server was already running when the logs
   * first show it. `gap`: its state changed, and the change is not in the trace.
   */
  readonly reason: "no-events" | "before-log" | "gap";
  /** The first and the last moment at which the state is unknown. Both are included. */
  readonly from: number;
  readonly to: number;
  /** The line of the event that ends the stretch. Empty if the header alone proves it. */
  readonly events: readonly number[];
}

/**
 * Finds where logs do not show a server's state. The trace format has no unknown state: the header lists such a server
 * as DOWN, and its first `state` event comes from DOWN with a reason other than a start.
 */
export function findUnknownStretches(view: ZooKeeperView): UnknownStretch[] {
  const { header, events } = view.trace;
  if (header.source !== "log") return [];
  const stretches: UnknownStretch[] = [];
  const states = new Map<number, ServerState>();
  const lastSeen = new Map<number, number>();
  events.forEach((event, index) => {
    if (!("sid" in event)) return;
    const { sid } = event;
    if (event.type === "state") {
      const before = states.get(sid);
      const end = { sid, to: index, events: [view.lineOf(index)] };
      if (before === undefined && wasAlreadyRunning(event)) {
        stretches.push({ ...end, reason: "before-log", from: 0 });
      } else if (before !== undefined && before !== event.from) {
        // The last event before the gap still shows the old state, so the moment after it is known.
        const from = (lastSeen.get(sid) ?? 0) + 2;
        if (from <= index) stretches.push({ ...end, reason: "gap", from });
      }
      states.set(sid, event.to);
    }
    // Traces are shown with and without their notifications, and the stretches must be the same in both.
    if (event.type !== "send" && event.type !== "receive" && event.type !== "timeout") lastSeen.set(sid, index);
  });
  for (const server of header.cluster.servers) {
    const { sid } = server;
    if (states.has(sid) || !hasGuessedState(server)) continue;
    stretches.push({ sid, reason: "no-events", from: 0, to: events.length, events: [] });
  }
  return stretches;
}

/** Returns whether a server's first `state` event in a log shows that it started at some earlier, unknown time. */
export function wasAlreadyRunning({ from, reason }: StateEvent): boolean {
  return from === "DOWN" && reason !== "start" && reason !== "restart";
}

/** Returns whether the header lists a server as DOWN only because no log shows its state. */
export function hasGuessedState({ inferred = [] }: TraceServer): boolean {
  return inferred.includes("state");
}
