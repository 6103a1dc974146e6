import { sortUnique } from "../lists.ts";
import type { ResultEvent } from "../trace/format/events.ts";
import type { SimulatedEnsemble } from "./simulated-ensemble.ts";
import { type Node, reportedVote } from "./simulated-server.ts";

export function buildResult(ensemble: SimulatedEnsemble): ResultEvent {
  const { cluster, elections, clock, nodes } = ensemble;
  const leadership = findLeaders(ensemble);
  const { leader, leaders } = leadership;
  const { expect } = cluster;
  const electionEpoch = findLastElection(ensemble, leader);
  return {
    type: "result",
    ...leadership,
    electionEpoch,
    rounds: elections.highestRound(electionEpoch),
    notifications: elections.notifications,
    t: clock.now,
    ...(expect && { expect: expect.leader === leader && !leaders ? "met" : "failed" }),
    servers: nodes.map(describeServer),
  };
}

/** `leaders` is set only if there are several. */
export function findLeaders({ connections }: SimulatedEnsemble): Pick<ResultEvent, "leader" | "leaders"> {
  const sids = connections.leaders().map(({ sid }) => sid);
  return { leader: sids[0] ?? null, ...(sids.length > 1 && { leaders: sortUnique(sids) }) };
}

function findLastElection(ensemble: SimulatedEnsemble, leader: number | null): number {
  if (leader === null)
    return Math.max(0, ...ensemble.nodes.flatMap(({ electionState }) => electionState?.logicalClock ?? []));
  const { decided } = ensemble.node(leader);
  if (!decided) throw new Error(`server ${leader} leads without a decision`);
  return decided.electionEpoch;
}

function describeServer(node: Node): ResultEvent["servers"][number] {
  const { vote, electionEpoch } = reportedVote(node);
  const { currentEpoch, acceptedEpoch, zxid } = node.history;
  const state = node.electionState?.peerState ?? "DOWN";
  return { sid: node.sid, state, ...vote, electionEpoch, currentEpoch, acceptedEpoch, lastZxid: zxid };
}
