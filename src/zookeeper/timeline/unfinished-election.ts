/** Logs that end in the middle of an election: nobody has lost it yet. */

import { supportOf } from "../../trace/cluster/quorum.ts";
import type { Header, ServerState, TraceServer } from "../../trace/format/events.ts";
import type { ZooKeeperView } from "../../trace/view/zookeeper-view.ts";

/** Votes for one leader settle in less, and servers that agree decide 200 ms later: an election without news for longer is stuck. */
const stuckMs = 2000;

interface End {
  /** When the trace ends, in ms. */
  readonly t: number;
  /** When a vote changed last. */
  readonly lastVote: number | undefined;
  /** What each has changed to; nothing of servers that are as they were at first. */
  readonly states: ReadonlyMap<number, ServerState>;
}

export function endsMidElection({ source, cluster }: Header, { t, lastVote, states }: End): boolean {
  if (source !== "log" || lastVote === undefined || t - lastVote > stuckMs) return false;
  if (![...states.values()].includes("LOOKING")) return false;
  // Of a server that no log has seen it is not known whether it is down.
  const isDown = ({ sid, state, inferred = [] }: TraceServer) =>
    (states.get(sid) ?? (inferred.includes("zxid") ? undefined : state)) === "DOWN";
  const others = cluster.servers.filter((server) => !isDown(server)).map(({ sid }) => sid);
  const { have, need, guessed } = supportOf(cluster, others);
  return guessed !== undefined || have >= need;
}

/** The same of a whole trace, where nobody leads in the end. */
export function isElectionUnfinished(view: ZooKeeperView): boolean {
  const { header, result, events } = view.trace;
  if (header.source !== "log" || !result || view.leadersAt(events.length).length > 0) return false;
  return endsMidElection(header as Header, {
    t: result.t,
    lastVote: view.ofType("vote").at(-1)?.event.t,
    states: new Map(view.ofType("state").map(({ event }) => [event.sid, event.to])),
  });
}
