import { sortUnique } from "../../../trace/cluster/sids.ts";
import type { ZooKeeperView } from "../../../trace/view/zookeeper-view.ts";
import type { Election } from "./elections.ts";

/** Why servers of real logs look for a leader: of a simulation its steps say it. */
export type Trigger =
  /** All of them come up: for the first time, or again. */
  | { readonly kind: "start" | "restart"; readonly sids: readonly number[] }
  /** What became of the leader: it ended by itself; it crashed or was stopped; the others hear it no more; or it gives up. */
  | { readonly kind: "exits" | "down" | "silent" | "gives-up"; readonly leader: number }
  /** `silent`: followers that it does not hear any more. */
  | { readonly kind: "deserted"; readonly leader: number; readonly silent: readonly number[] };

/** Undefined where the logs do not show it. */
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
