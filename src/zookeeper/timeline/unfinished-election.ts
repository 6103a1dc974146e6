/** Detects logs that end in the middle of an election, so that no server has won or lost yet. */

import { supportOf } from "../../trace/cluster/quorum.ts";
import type { Header, ServerState, TraceServer } from "../../trace/format/events.ts";
import type { ZooKeeperView } from "../../trace/query/zookeeper-trace-type.ts";

/**
 * An election counts as stuck after this many ms without a vote. A normal election ends about 200 ms after the last
 * vote.
 */
const stuckMs = 2000;

interface TraceEndState {
  /** When the trace ends, in ms. */
  readonly t: number;
  /** The time of the last vote, in ms. */
  readonly lastVote: number | undefined;
  /** Each server's last state in the trace, by sid. Servers whose state never changed are left out. */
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

/** Checks whether real logs end in the middle of an election, with no leader yet. */
export function isElectionUnfinished(view: ZooKeeperView): boolean {
  const { header, result, events } = view.trace;
  if (header.source !== "log" || !result || view.leadersAt(events.length).length > 0) return false;
  return endsMidElection(header as Header, {
    t: result.t,
    lastVote: view.ofType("vote").at(-1)?.event.t,
    states: new Map(view.ofType("state").map(({ event }) => [event.sid, event.to])),
  });
}
