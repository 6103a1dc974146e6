import type { ClusterView, Ensemble, Outcome } from "../../../simulation/protocol-runner/protocol-interface.ts";
import { rankCandidates } from "./choose-master.ts";
import type { ZenOptions } from "./options.ts";
import { countEligible, isEligible, masterOf, type Node, stateOf } from "./state.ts";

/** Returns a node's entry in the trace's result line. */
export function status(node: Node) {
  return { state: stateOf(node), leader: masterOf(node), version: node.version };
}

/**
 * Returns how many ms must pass without activity before the simulation ends a scenario step: one fault detection
 * interval plus one ping round. Longer timers are marked `awaited`, so the simulation waits for them anyway.
 */
export function quietMs({ options }: Ensemble<ZenOptions>): number {
  return options.faultDetection.interval + options.pingTimeout;
}

/**
 * Determines the result of an Elasticsearch election. `masters` lists all running masters.
 *
 * The leader is a master that can reach enough master-eligible followers, counting itself. If several masters qualify,
 * the master with the most followers wins. On a tie, the lowest id wins.
 *
 * `eligible` lists the nodes that could be leader. For each side of a network partition, this is the side's current
 * master. If a side has no master but enough master-eligible nodes, it is the side's best candidate.
 */
export function outcome({ states, running, reachable }: ClusterView<Node>): Outcome {
  const up = [...states.values()].filter(({ sid }) => running(sid));
  const masters = up.filter(({ role }) => role.kind === "master").map(({ sid }) => sid);
  const nodes = (master: number) =>
    up.filter((node) => masterOf(node) === master && reachable(node.sid, master)).map(({ sid }) => sid);
  const enough = (node: Node, sids: readonly number[]) => countEligible(node, sids) >= node.options.minimumMasterNodes;
  const leading = up
    .filter((node) => node.role.kind === "master" && enough(node, nodes(node.sid)))
    .map(({ sid }) => sid)
    .sort((a, b) => nodes(b).length - nodes(a).length || a - b);
  const wouldBe = (node: Node): boolean => {
    const side = up.filter((other) => isEligible(other) && reachable(node.sid, other.sid));
    if (side.length < node.options.minimumMasterNodes || side.some(({ sid }) => leading.includes(sid))) return false;
    return rankCandidates(side, node.options.order)[0]?.sid === node.sid;
  };
  const eligible = up.filter((node) => leading.includes(node.sid) || (isEligible(node) && wouldBe(node)));
  return { leader: leading[0] ?? null, eligible: eligible.map(({ sid }) => sid), masters };
}
