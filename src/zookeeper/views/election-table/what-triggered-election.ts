import { sortUnique } from "../../../trace/lists.ts";
import type { ZooKeeperView } from "../../../trace/trace-view.ts";
import type { Election } from "./find-elections.ts";

/** What caused an election in real logs. In a simulation, the steps give the cause. */
export type Trigger =
  | { readonly kind: "start" | "restart"; readonly sids: readonly number[] }
  | { readonly kind: "exits" | "down" | "silent" | "gives-up"; readonly leader: number }
  /** The leader lost its quorum. `silent` seemed frozen or cut off at that time. */
  | { readonly kind: "deserted"; readonly leader: number; readonly silent: readonly number[] };

export function findTrigger({ from, to, looking }: Election, view: ZooKeeperView): Trigger | undefined {
  if (view.trace.header.source !== "log" || looking.size === 0) return undefined;
  const began = [...looking.values()].map(({ event }) => event);
  if (began.every(({ reason }) => reason === "start" || reason === "restart")) {
    const isFirst = began.every(({ reason }) => reason === "start");
    return { kind: isFirst ? "start" : "restart", sids: sortUnique(looking.keys()) };
  }
  const until = view.ofType("decide", { from, to })[0]?.index ?? to;
  const last = view.leaderships.findLast((one) => (one.began?.index ?? -1) < from);
  if (!last) return undefined;
  const { sid: leader, ended } = last;
  const endedBy = ended && view.occurrence(ended.index).event;
  if (ended && ended.index < until && endedBy?.type === "state") {
    const { to: state, reason } = endedBy;
    if (state === "DOWN") return { kind: reason === "exited" ? "exits" : "down", leader };
    if (reason !== "quorum-lost") return { kind: "gives-up", leader };
    const silent = [...view.servers.at(ended.index + 1)].flatMap(([sid, { isUnheard }]) => (isUnheard ? [sid] : []));
    return { kind: "deserted", leader, silent: sortUnique(silent) };
  }
  const { presence, isUnheard } = view.servers.of(leader, until) ?? {};
  if (presence === "failed") return { kind: "down", leader };
  return isUnheard ? { kind: "silent", leader } : undefined;
}
