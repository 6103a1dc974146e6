/** A node without a master asks everybody whom they see: UnicastZenPing, ZenDiscovery.pingAndWait. */
import { answersBySid, type Heard } from "./answers.ts";
import { chainSteps, idle, isRedundant, masterOf, type Node, withRole, type ZenEffect, type ZenStep } from "./state.ts";

/** A round of pings begins: three times within pingTimeout it asks whoever has not answered yet. */
export function startPingRound(node: Node): ZenStep {
  const state: Node = {
    ...node,
    role: { kind: "pinging", answers: null },
    round: node.round + 1,
    ...{ nodes: [], publication: null, pending: null },
  };
  const { pingTimeout } = node.options;
  const effects: ZenEffect[] = [
    ...endAttempt,
    { kind: "timer", name: "round", ms: pingTimeout, awaited: true },
    { kind: "timer", name: "ask 2", ms: Math.floor(pingTimeout / 3) },
    { kind: "timer", name: "ask 3", ms: Math.floor((2 * pingTimeout) / 3) },
  ];
  return chainSteps({ state, effects }, sendPings);
}

/** Whatever a node has waited for, it no longer does. */
export const endAttempt: readonly ZenEffect[] = ["round", "ask 2", "ask 3", "join", "joins", "commit", "master"].map(
  (name) => ({ kind: "cancel", name }),
);

/** Asks whoever has not answered. */
export function sendPings(node: Node): ZenStep {
  const { role, round } = node;
  if (role.kind !== "pinging") return idle(node);
  const heard = answersBySid(role.answers);
  const silent = node.peers.filter((peer) => !heard.has(peer));
  const redundant = isRedundant(node);
  const message = { kind: "ping", round, ...(redundant && { vain: true as const }) } as const;
  return {
    state: node,
    effects: silent.map((to) => ({ kind: "send", to, message, ...(redundant && { heartbeat: true as const }) })),
  };
}

/** Says whom it takes for the master. */
export function answerPing(node: Node, from: number, asked: { round: number; vain?: true }): ZenStep {
  const message = { kind: "ping-response", round: asked.round, master: masterOf(node), version: node.version } as const;
  return { state: node, effects: [{ kind: "send", to: from, message, ...(asked.vain && { heartbeat: true }) }] };
}

/** Somebody answers; to an earlier round it comes too late. */
export function onPingResponse(node: Node, what: Heard, round: number): ZenStep {
  if (node.role.kind !== "pinging" || round !== node.round) return idle(node);
  return idle(withRole(node, { kind: "pinging", answers: { newest: what, earlier: node.role.answers } }));
}
