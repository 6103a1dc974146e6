import type { AnyEvent } from "../../../trace/format/protocol-events.ts";
import type { TraceView } from "../../../trace/trace-view.ts";
import { parseSidList } from "../../../trace/trackers/leadership-tracker.ts";

export type Absence = "off" | "down" | "stopped" | "paused" | "cut-off";

/** Returns why a server cannot take part in the election just before event `index`, or undefined if it can. */
export function absenceOf<E extends AnyEvent>(view: TraceView<E>, sid: number, index: number): Absence | undefined {
  const status = view.servers.of(sid, index);
  if (!status) return "off";
  const { presence } = status;
  if (presence === "up") return reachesZooKeeper(view, sid, index) ? undefined : "cut-off";
  return presence === "failed" ? "down" : presence;
}

/** In a network partition, only the largest group can. On a tie, the group that is listed first wins. */
function reachesZooKeeper<E extends AnyEvent>(view: TraceView<E>, sid: number, index: number): boolean {
  const change = view.steps.findLast(({ from, step: { action } }) => from < index && (action.partition || action.heal));
  const sides = change?.step.action.partition;
  if (!Array.isArray(sides)) return true;
  const groups = sides.map(parseSidList);
  return groups.reduce((best, group) => (group.length > best.length ? group : best), groups[0] ?? []).includes(sid);
}
