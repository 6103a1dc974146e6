/** Master discovery: a node without a master pings all other nodes (UnicastZenPing, ZenDiscovery.pingAndWait). */

import {
  answersBySid,
  chainSteps,
  isRepeatingRounds,
  masterOf,
  type Node,
  type PingAnswer,
  withoutEffects,
  withRole,
  type ZenEffect,
  type ZenStep,
} from "./model.ts";

export function startPingRound(node: Node): ZenStep {
  const state: Node = {
    ...node,
    role: { kind: "pinging", answers: null },
    round: node.round + 1,
    nodes: [],
    publication: null,
    pending: null,
  };
  const { pingTimeout } = node.options;
  const effects: ZenEffect[] = [
    ...cancelAttemptTimers,
    { kind: "timer", name: "round", ms: pingTimeout, awaited: true },
    { kind: "timer", name: "ask 2", ms: Math.floor(pingTimeout / 3) },
    { kind: "timer", name: "ask 3", ms: Math.floor((2 * pingTimeout) / 3) },
  ];
  return chainSteps({ state, effects }, sendPings);
}

export const cancelAttemptTimers: readonly ZenEffect[] = [
  "round",
  "ask 2",
  "ask 3",
  "join",
  "joins",
  "commit",
  "master",
].map((name) => ({ kind: "cancel", name }));

/** Pings the nodes that have not answered in this round. */
export function sendPings(node: Node): ZenStep {
  const { role, round } = node;
  if (role.kind !== "pinging") return withoutEffects(node);
  const answers = answersBySid(role.answers);
  const silent = node.peers.filter((peer) => !answers.has(peer));
  const redundant = isRepeatingRounds(node);
  const message = { kind: "ping", round, ...(redundant && { vain: true as const }) } as const;
  return {
    state: node,
    effects: silent.map((to) => ({ kind: "send", to, message, ...(redundant && { heartbeat: true as const }) })),
  };
}

export function answerPing(node: Node, from: number, ping: { round: number; vain?: true }): ZenStep {
  const message = { kind: "ping-response", round: ping.round, master: masterOf(node), version: node.version } as const;
  return { state: node, effects: [{ kind: "send", to: from, message, ...(ping.vain && { heartbeat: true }) }] };
}

export function onPingResponse(node: Node, answer: PingAnswer, round: number): ZenStep {
  if (node.role.kind !== "pinging" || round !== node.round) return withoutEffects(node);
  return withoutEffects(withRole(node, { kind: "pinging", answers: { newest: answer, earlier: node.role.answers } }));
}
