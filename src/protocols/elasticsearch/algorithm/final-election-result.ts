import type { ClusterView, Ensemble, Outcome } from "../../../simulation/protocol-runner/protocol.ts";
import { countEligible, isEligible, masterOf, type Node, stateOf } from "./node-state.ts";
import type { ZenOptions } from "./options.ts";
import { rankCandidates } from "./rank-master-candidates.ts";

/** Returns a node's final status, for the last line of the trace. */
export function status(node: Node) {
  return { state: stateOf(node), leader: masterOf(node), version: node.version };
}

/** Returns how long the simulated cluster must be idle, in ms, before a scenario step ends. */
export function quietMs({ options }: Ensemble<ZenOptions>): number {
  return options.faultDetection.interval + options.pingTimeout;
}

/**
 * Returns the result of an Elasticsearch election. A network partition can leave several masters.
 *
 * - `masters` lists all running masters.
 * - `leader` is the master that can reach the most followers. On a tie, the lowest id wins. A master counts only if it
 *   can reach a quorum (minimumMasterNodes, including itself).
 * - `eligible` lists the nodes that would be correct as `leader`. Every master with a quorum is listed. So is any node
 *   that would win if its side of the partition, lacking such a master, held an election now.
 */
export function outcome({ states, running, reachable }: ClusterView<Node>): Outcome {
  const up = [...states.values()].filter(({ sid }) => running(sid));
  const masters = up.filter(({ role }) => role.kind === "master").map(({ sid }) => sid);
  const reachableFollowersOf = (master: number) =>
    up.filter((node) => masterOf(node) === master && reachable(node.sid, master)).map(({ sid }) => sid);
  const enough = (node: Node, sids: readonly number[]) => countEligible(node, sids) >= node.options.minimumMasterNodes;
  const leading = up
    .filter((node) => node.role.kind === "master" && enough(node, reachableFollowersOf(node.sid)))
    .map(({ sid }) => sid)
    .sort((a, b) => reachableFollowersOf(b).length - reachableFollowersOf(a).length || a - b);
  const wouldBeElected = (node: Node): boolean => {
    const side = up.filter((other) => isEligible(other) && reachable(node.sid, other.sid));
    if (side.length < node.options.minimumMasterNodes || side.some(({ sid }) => leading.includes(sid))) return false;
    return rankCandidates(side, node.options.order)[0]?.sid === node.sid;
  };
  const eligible = up.filter((node) => leading.includes(node.sid) || (isEligible(node) && wouldBeElected(node)));
  return { leader: leading[0] ?? null, eligible: eligible.map(({ sid }) => sid), masters };
}
