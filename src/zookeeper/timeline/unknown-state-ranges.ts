import type { ServerState, StateEvent, TraceServer } from "../../trace/format/events.ts";
import type { ZooKeeperView } from "../../trace/view/typed-zookeeper-trace.ts";

/**
 * A range of trace events during which one server's state is unknown. This happens only in traces made from real logs.
 */
export interface UnknownStretch {
  readonly sid: number;
  /**
   * Why the server's state is unknown. "no-events": the server has no state events. "before-log": the server was
   * already running when its log begins. "gap": a state change is missing from the trace.
   */
  readonly reason: "no-events" | "before-log" | "gap";
  /** The first event index at which the server's state is unknown. `to` is the last one, inclusive. */
  readonly from: number;
  readonly to: number;
  /** The trace line of the event at which the server's state becomes known again. Empty if it never does. */
  readonly events: readonly number[];
}

/**
 * Finds the ranges of a trace in which a server's state is unknown. The trace format has no "unknown" state, so such a
 * server appears as DOWN. The sign is a first `state` event that leaves DOWN without a start.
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
        // Index i means "just before event i". The state just after the server's last event (index + 1) is still known,
        // so the unknown range starts at index + 2.
        const from = (lastSeen.get(sid) ?? 0) + 2;
        if (from <= index) stretches.push({ ...end, reason: "gap", from });
      }
      states.set(sid, event.to);
    }
    // Ignore message and timeout events, so that the result is the same whether or not the caller has filtered them
    // out.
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
