import { supportOf } from "../../trace/cluster/quorum.ts";
import type { Header, ServerState, TraceServer } from "../../trace/format/events.ts";
import type { ZooKeeperView } from "../../trace/trace-view.ts";

/** An election without a vote for this long is stuck. A normal one ends about 200 ms after the last vote. */
const stuckMs = 2000;

interface TraceEndState {
  readonly t: number;
  readonly lastVote: number | undefined;
  /** Without the servers whose state never changed. */
  readonly states: ReadonlyMap<number, ServerState>;
}

export function endsMidElection({ source, cluster }: Header, { t, lastVote, states }: TraceEndState): boolean {
  if (source !== "log" || lastVote === undefined || t - lastVote > stuckMs) return false;
  if (![...states.values()].includes("LOOKING")) return false;
  // A server that appears in no log may be running, so do not count it as down.
  const isDown = ({ sid, state, inferred = [] }: TraceServer) =>
    (states.get(sid) ?? (inferred.includes("zxid") ? undefined : state)) === "DOWN";
  const others = cluster.servers.filter((server) => !isDown(server)).map(({ sid }) => sid);
  const { have, need, guessed } = supportOf(cluster, others);
  return guessed !== undefined || have >= need;
}

export function isElectionUnfinished(view: ZooKeeperView): boolean {
  const { header, result, events } = view.trace;
  if (header.source !== "log" || !result || view.leadersAt(events.length).length > 0) return false;
  return endsMidElection(header as Header, {
    t: result.t,
    lastVote: view.ofType("vote").at(-1)?.event.t,
    states: new Map(view.ofType("state").map(({ event }) => [event.sid, event.to])),
  });
}
