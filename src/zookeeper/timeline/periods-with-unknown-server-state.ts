import type { ServerState, StateEvent, TraceServer } from "../../trace/format/events.ts";
import type { ZooKeeperView } from "../../trace/query/zookeeper-trace-type.ts";

/** A period in which real logs do not show one server's state. */
export interface UnknownStretch {
  readonly sid: number;
  /**
   * Why the server's state is unknown:
   * - "no-events": no log shows any state of it.
   * - "before-log": it was already running when its log begins.
   * - "gap": one of its state changes is missing.
   */
  readonly reason: "no-events" | "before-log" | "gap";
  /** The start of the period with unknown server state: the moment just before the trace event with this index. */
  readonly from: number;
  /**
   * The inclusive end of the period with unknown server state: the moment just before the trace event with this index.
   */
  readonly to: number;
  /**
   * The number of the trace line that shows the server's state again, as a one-element list. Empty if the state stays
   * unknown.
   */
  readonly events: readonly number[];
}

/**
 * Finds the periods in which real logs do not show a server's state. The trace cannot mark them, because its format has
 * no "unknown" state.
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
        // Add 2 to the index of the server's last event, because its state is still known at the moment just after that
        // event (index + 1).
        const from = (lastSeen.get(sid) ?? 0) + 2;
        if (from <= index) stretches.push({ ...end, reason: "gap", from });
      }
      states.set(sid, event.to);
    }
    // Ignore `send`, `receive` and `timeout` events, so that the result is the same for a trace that omits them.
    if (event.type !== "send" && event.type !== "receive" && event.type !== "timeout") lastSeen.set(sid, index);
  });
  for (const server of header.cluster.servers) {
    const { sid } = server;
    if (states.has(sid) || !hasGuessedState(server)) continue;
    stretches.push({ sid, reason: "no-events", from: 0, to: events.length, events: [] });
  }
  return stretches;
}

/** Checks whether a server was already running when its log begins. Pass the server's first `state` event. */
export function wasAlreadyRunning({ from, reason }: StateEvent): boolean {
  return from === "DOWN" && reason !== "start" && reason !== "restart";
}

/** Checks whether a server's state in the trace header is only a guess, because no log shows it. */
export function hasGuessedState({ inferred = [] }: TraceServer): boolean {
  return inferred.includes("state");
}
