/** How a master sends a new cluster state to its nodes (PublishClusterStateAction). */

import type { SteppedDownEvent } from "./events.ts";
import {
  chainSteps,
  changeRole,
  countEligible,
  isRepeatingRounds,
  masterOf,
  members,
  type Node,
  type Publication,
  withoutEffects,
  type ZenEffect,
  type ZenStep,
} from "./model.ts";
import { commitTimeoutMs } from "./options.ts";
import { cancelAttemptTimers, startPingRound } from "./pings.ts";

/** Replaces any earlier state that is not yet committed. */
export function publish(node: Node, nodes: readonly number[]): ZenStep {
  const version = (node.publication ?? node).version + 1;
  const effects: ZenEffect[] = [
    ...sendToOthers(node, nodes, { kind: "publish", version, nodes }),
    { kind: "timer", name: "commit", ms: commitTimeoutMs, awaited: true },
  ];
  const publication = { version, nodes, acked: [node.sid], refused: [] };
  return chainSteps({ state: { ...node, publication }, effects }, (state) => commitIfEnough(state, publication));
}

export function onPublishAck(node: Node, from: number, version: number): ZenStep {
  const { publication } = node;
  if (publication?.version === version) {
    return commitIfEnough(node, { ...publication, acked: [...publication.acked, from] });
  }
  if (node.role.kind !== "master" || version !== node.version) return withoutEffects(node);
  return { state: node, effects: [{ kind: "send", to: from, message: { kind: "commit", version } }] };
}

/** A node usually refuses because it follows another master. */
export function onPublishRefused(node: Node, from: number, version: number): ZenStep {
  if (node.publication?.version !== version) return withoutEffects(node);
  const publication = { ...node.publication, refused: [...node.publication.refused, from] };
  const left = publication.nodes.filter((sid) => !publication.refused.includes(sid));
  const next = { ...node, publication };
  return countEligible(node, left) < node.options.minimumMasterNodes ? onPublishFailed(next) : withoutEffects(next);
}

export function onPublishFailed(node: Node): ZenStep {
  if (node.publication === null) return withoutEffects(node);
  const have = countEligible(node, node.publication.acked);
  if (node.role.kind === "master") return stepDown(node, "failed-to-publish", have);
  return abandonElection(node, "failed-to-publish");
}

function commitIfEnough(node: Node, publication: Publication): ZenStep {
  const { version, nodes, acked } = publication;
  if (countEligible(node, acked) < node.options.minimumMasterNodes) return withoutEffects({ ...node, publication });
  const effects: ZenEffect[] = [
    ...sendToOthers(node, acked, { kind: "commit", version }),
    { kind: "cancel", name: "commit" },
    { kind: "event", event: { type: "nodes", sid: node.sid, version, nodes } },
  ];
  return chainSteps(becomeMaster({ ...node, version, nodes, publication: null }), (state) => ({ state, effects }));
}

function becomeMaster(node: Node): ZenStep {
  if (node.role.kind === "master") return withoutEffects(node);
  const { state, effects } = changeRole(node, { kind: "master", unanswered: {}, pings: 0 }, "elected");
  const watched = state.nodes.flatMap((sid) => (sid === node.sid ? [] : startFaultDetection(node, sid)));
  return {
    state: { ...state, joins: [], lastRound: { result: null, times: 0 } },
    effects: [...cancelAttemptTimers, ...effects, ...watched],
  };
}

/** One timer sends the next ping, and the other fires if that ping gets no reply (NodesFaultDetection). */
export function startFaultDetection({ options }: Node, sid: number): ZenEffect[] {
  const { interval, timeout } = options.faultDetection;
  return [
    { kind: "timer", name: `ping ${sid}`, ms: interval },
    { kind: "timer", name: `silent ${sid}`, ms: interval + timeout, awaited: true },
  ];
}

export function stopFaultDetection(sids: readonly number[]): ZenEffect[] {
  return sids.flatMap((sid) => [`ping ${sid}`, `silent ${sid}`].map((name) => ({ kind: "cancel", name }) as const));
}

/** ZenDiscovery.rejoin. Here the followers are told at once. Real ones find out only at their next ping. */
export function stepDown(node: Node, why: SteppedDownEvent["why"], have: number): ZenStep {
  const { sid, options } = node;
  const { state, effects } = changeRole(node, { kind: "pinging", answers: null }, "stepped-down");
  const event = { type: "stepped-down", sid, why, have, need: options.minimumMasterNodes } as const;
  const notifications = sendToOthers(node, members(node), { kind: "not-master" });
  const cancelledTimers = stopFaultDetection(members(node));
  return chainSteps(
    { state, effects: [{ kind: "event", event }, ...effects, ...cancelledTimers, ...notifications] },
    startPingRound,
  );
}

export function abandonElection(node: Node, why: "too-few-joins" | "failed-to-publish"): ZenStep {
  const event = { type: "again", sid: node.sid, chosen: node.sid, why } as const;
  const retryEvent: ZenEffect = { kind: "event", event, ...(isRepeatingRounds(node) && { redundant: true as const }) };
  return chainSteps(refuseJoins(node), (state) => chainSteps({ state, effects: [retryEvent] }, startPingRound));
}

/** NodeJoinController.stopElectionContext */
export function refuseJoins(node: Node): ZenStep {
  return { state: { ...node, joins: [] }, effects: sendToOthers(node, node.joins, { kind: "join-refused" }) };
}

/** ZenDiscovery.validateStateIsFromCurrentMaster */
export function onStatePublished(node: Node, from: number, version: number, nodes: readonly number[]): ZenStep {
  const master = masterOf(node);
  const accepts = master === null || (master === from && version >= node.version);
  const kind = accepts ? "publish-ack" : "publish-refused";
  const state = accepts ? { ...node, pending: { from, version, nodes } } : node;
  return { state, effects: [{ kind: "send", to: from, message: { kind, version } }] };
}

export function onStateCommitted(node: Node, from: number, version: number): ZenStep {
  const { pending } = node;
  if (pending?.from !== from || pending.version !== version || node.role.kind === "master") return withoutEffects(node);
  const joined = changeRole(node, { kind: "following", master: from, unanswered: 0 }, "joined", from);
  const applied = chainSteps(joined, refuseJoins);
  return {
    state: {
      ...applied.state,
      version,
      nodes: pending.nodes,
      pending: null,
      publication: null,
      lastRound: { result: null, times: 0 },
    },
    effects: [...cancelAttemptTimers, ...applied.effects, ...resetMasterTimeout(node)],
  };
}

/** MasterFaultDetection */
export function resetMasterTimeout({ options }: Node): ZenEffect[] {
  const { interval, timeout } = options.faultDetection;
  return [{ kind: "timer", name: "master", ms: interval + timeout, awaited: true }];
}

/** NodeRemovalClusterStateTaskExecutor */
export function removeNode(node: Node, gone: number): ZenStep {
  const nodes = members(node).filter((sid) => sid !== gone);
  const have = countEligible(node, nodes);
  if (have >= node.options.minimumMasterNodes) return publish(node, nodes);
  return stepDown({ ...node, nodes, publication: null }, "not-enough-nodes", have);
}

function sendToOthers(
  node: Node,
  sids: readonly number[],
  message: Extract<ZenEffect, { kind: "send" }>["message"],
): ZenEffect[] {
  return sids.filter((sid) => sid !== node.sid).map((to) => ({ kind: "send", to, message }));
}
