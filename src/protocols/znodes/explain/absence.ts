/** Why a server takes no part, as far as every protocol that asks ZooKeeper knows it. */

import type { AnyEvent } from "../../../trace/format/protocol-events.ts";
import { parseSidList } from "../../../trace/trackers/leadership-tracker.ts";
import type { TraceView } from "../../../trace/view/trace-view.ts";

export type Absence = "off" | "down" | "stopped" | "paused" | "cut-off";

/**
 * What keeps a server from taking part just before the event at `index`.
 *
 * @returns undefined for one that runs and reaches ZooKeeper
 */
export function absenceOf<E extends AnyEvent>(view: TraceView<E>, sid: number, index: number): Absence | undefined {
  const status = view.servers.of(sid, index);
  if (!status) return "off";
  const { presence } = status;
  if (presence === "up") return reachesZooKeeper(view, sid, index) ? undefined : "cut-off";
  return presence === "failed" ? "down" : presence;
}

/** ZooKeeper's ensemble is elsewhere: of a network that splits the largest side reaches it, of equals the first. */
function reachesZooKeeper<E extends AnyEvent>(view: TraceView<E>, sid: number, index: number): boolean {
  const change = view.steps.findLast(({ from, step: { action } }) => from < index && (action.partition || action.heal));
  const sides = change?.step.action.partition;
  if (!Array.isArray(sides)) return true;
  const groups = sides.map(parseSidList);
  return groups.reduce((best, group) => (group.length > best.length ? group : best), groups[0] ?? []).includes(sid);
}
