/** The reason why a server cannot take part in an election that uses the ZooKeeper service. */

import type { AnyEvent } from "../../../trace/format/non-zookeeper-event-types.ts";
import type { TraceView } from "../../../trace/query/trace-indexed-by-step-and-type.ts";
import { parseSidList } from "../../../trace/trackers/leadership-tracker.ts";

export type Absence = "off" | "down" | "stopped" | "paused" | "cut-off";

/**
 * Returns why a server is absent from the election, such as "down" or "paused". Uses its state just before trace event
 * `index`. Returns undefined if the server is running and can reach ZooKeeper.
 */
export function absenceOf<E extends AnyEvent>(view: TraceView<E>, sid: number, index: number): Absence | undefined {
  const status = view.servers.of(sid, index);
  if (!status) return "off";
  const { presence } = status;
  if (presence === "up") return reachesZooKeeper(view, sid, index) ? undefined : "cut-off";
  return presence === "failed" ? "down" : presence;
}

/**
 * Whether a server can reach ZooKeeper. In a network partition, ZooKeeper is on the largest side. On a tie, it is on
 * the first of the largest sides.
 */
function reachesZooKeeper<E extends AnyEvent>(view: TraceView<E>, sid: number, index: number): boolean {
  const change = view.steps.findLast(({ from, step: { action } }) => from < index && (action.partition || action.heal));
  const sides = change?.step.action.partition;
  if (!Array.isArray(sides)) return true;
  const groups = sides.map(parseSidList);
  return groups.reduce((best, group) => (group.length > best.length ? group : best), groups[0] ?? []).includes(sid);
}
