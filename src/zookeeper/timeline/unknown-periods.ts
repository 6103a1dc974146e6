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
  /** The index of a trace event. The server's state is unknown from the moment just before that event. */
  readonly from: number;
  /**
   * The index of the trace event that ends the period in which the server's state is unknown. Equals the number of
   * events if the period never ends.
   */
  readonly to: number;
  /**
   * The trace line that next shows this server's state, as an array with one line number. The array is empty if no
   * later line shows the state.
   */
  readonly events: readonly number[];
}

/** Finds the periods in which real logs do not show a server's state. */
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
        // The log has skipped a state change, so the server's state is unknown for a while. A period of unknown state
        // begins just before the event at index `from`. The state is still known right after the server's last event,
        // so `from` is that event's index plus 2, not plus 1.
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
