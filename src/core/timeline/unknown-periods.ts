import type { ServerState, StateEvent, TraceServer } from "../trace/format/events.ts";
import type { ZooKeeperView } from "../trace/trace-view.ts";

/** A period in which real logs do not show one server's state. */
export interface UnknownStretch {
  readonly sid: number;
  /** "before-log": the server was already running when its log begins. "gap": one of its state changes is missing. */
  readonly reason: "no-events" | "before-log" | "gap";
  /** The first and the last moment of the period, as event indexes. */
  readonly from: number;
  readonly to: number;
  /** The trace line that next shows the server's state, if any. */
  readonly events: readonly number[];
}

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
        // The log has skipped a state change. The state is still known right after the server's last event, hence plus
        // 2.
        const from = (lastSeen.get(sid) ?? 0) + 2;
        if (from <= index) stretches.push({ ...end, reason: "gap", from });
      }
      states.set(sid, event.to);
    }
    // The result must be the same for a trace that omits these events.
    if (event.type !== "send" && event.type !== "receive" && event.type !== "timeout") lastSeen.set(sid, index);
  });
  for (const server of header.cluster.servers) {
    const { sid } = server;
    if (states.has(sid) || !hasGuessedState(server)) continue;
    stretches.push({ sid, reason: "no-events", from: 0, to: events.length, events: [] });
  }
  return stretches;
}

/** Pass the server's first `state` event. */
export function wasAlreadyRunning({ from, reason }: StateEvent): boolean {
  return from === "DOWN" && reason !== "start" && reason !== "restart";
}

export function hasGuessedState({ inferred = [] }: TraceServer): boolean {
  return inferred.includes("state");
}
