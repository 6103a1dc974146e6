import type { ClusterView, Ensemble, Outcome } from "../../../simulation/protocol-runner/protocol.ts";
import { countEligible, isEligible, masterOf, type Node, stateOf } from "./node-state.ts";
import type { ZenOptions } from "./options.ts";
import { rankCandidates } from "./rank-master-candidates.ts";

export function status(node: Node) {
  return { state: stateOf(node), leader: masterOf(node), version: node.version };
}

export function quietMs({ options }: Ensemble<ZenOptions>): number {
  return options.faultDetection.interval + options.pingTimeout;
}

/**
 * A partition can leave several masters. `leader` is the one that reaches the most followers, or on a tie the lowest
 * id, and it must reach a quorum. `eligible` has every master with a quorum, and each node that would win on a side
 * without such a master.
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
