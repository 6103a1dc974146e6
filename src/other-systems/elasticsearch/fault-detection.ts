/**
 * Failure detection (NodesFaultDetection, MasterFaultDetection). The master pings its followers regularly. Unlike a
 * real follower, a simulated one pings its master only when that master is silent.
 */

import type { Reason } from "./events.ts";
import {
  chainSteps,
  changeRole,
  countEligible,
  members,
  type Node,
  withoutEffects,
  type ZenEffect,
  type ZenStep,
} from "./model.ts";
import { maxPingsFromAnotherMaster } from "./options.ts";
import { startPingRound } from "./pings.ts";
import { removeNode, resetMasterTimeout, startFaultDetection, stepDown, stopFaultDetection } from "./publish.ts";

/** An unanswered ping is sent again, as TCP would do, so a single lost message causes no timeout. */
export function pingNode(node: Node, to: number): ZenStep {
  if (node.role.kind !== "master" || !members(node).includes(to)) return withoutEffects(node);
  const message = { kind: "node-ping", version: node.version, attempt: 1 } as const;
  return {
    state: node,
    effects: [
      { kind: "send", to, message, heartbeat: true },
      { kind: "timer", name: `ping ${to}`, ms: node.options.faultDetection.interval },
    ],
  };
}

function retryPing({ version, options }: Node, to: number, attempt: number): ZenEffect[] {
  const message = { kind: "node-ping", version, attempt } as const;
  return [
    { kind: "send", to, message },
    { kind: "timer", name: `silent ${to}`, ms: options.faultDetection.timeout, awaited: true },
  ];
}

export function onNodeAlive(node: Node, from: number): ZenStep {
  const { role } = node;
  if (role.kind !== "master" || !members(node).includes(from)) return withoutEffects(node);
  const effects = startFaultDetection(node, from);
  if (role.unanswered[from] === undefined) return { state: node, effects };
  const { [from]: _, ...unanswered } = role.unanswered;
  return { state: { ...node, role: { ...role, unanswered } }, effects };
}

export function onNodeTimeout(node: Node, from: number): ZenStep {
  const { role } = node;
  if (role.kind !== "master" || !members(node).includes(from)) return withoutEffects(node);
  const attempt = (role.unanswered[from] ?? 0) + 1;
  const { retries: of } = node.options.faultDetection;
  const timeoutEvent: ZenEffect = { kind: "event", event: { type: "unanswered", sid: node.sid, from, attempt, of } };
  if (attempt < of) {
    const state: Node = { ...node, role: { ...role, unanswered: { ...role.unanswered, [from]: attempt } } };
    return { state, effects: [timeoutEvent, ...retryPing(node, from, attempt + 1)] };
  }
  // Real Elasticsearch sends no such message: the node gets a NodeDoesNotExistOnMasterException at its next ping.
  const message = { kind: "not-in-cluster" } as const;
  return chainSteps({ state: node, effects: [timeoutEvent, { kind: "send", to: from, message }] }, (state) =>
    evictNode(state, from, "silent"),
  );
}

export function evictNode(node: Node, gone: number, why: "crashed" | "silent"): ZenStep {
  if (node.role.kind !== "master" || !members(node).includes(gone)) return withoutEffects(node);
  const { [gone]: _, ...unanswered } = node.role.unanswered;
  const event = { type: "removed", sid: node.sid, node: gone, why } as const;
  const state: Node = { ...node, role: { ...node.role, unanswered } };
  return chainSteps({ state, effects: [{ kind: "event", event }, ...stopFaultDetection([gone])] }, (next) =>
    removeNode(next, gone),
  );
}

/** The node always replies, even if the sender is not its own master. */
export function onPingFromMaster(node: Node, from: number, version: number, attempt: number): ZenStep {
  const answer: ZenEffect = {
    kind: "send",
    to: from,
    message: { kind: "node-alive" },
    ...(attempt === 1 && { heartbeat: true }),
  };
  const { role } = node;
  if (role.kind === "following" && role.master === from) {
    const state: Node = role.unanswered === 0 ? node : { ...node, role: { ...role, unanswered: 0 } };
    return { state, effects: [answer, ...resetMasterTimeout(node)] };
  }
  if (role.kind === "master")
    return chainSteps({ state: node, effects: [answer] }, (state) => onPingFromOtherMaster(state, from, version));
  return { state: node, effects: [answer] };
}

/**
 * The master with the lower version steps down, or on a tie the sender (ZenDiscovery.handleAnotherMaster). The first
 * few pings are ignored, because they may be outdated (NodeFaultDetectionListener.onPingReceived).
 */
function onPingFromOtherMaster(node: Node, other: number, otherVersion: number): ZenStep {
  const { role, sid, version } = node;
  if (role.kind !== "master") return withoutEffects(node);
  if (role.pings + 1 < maxPingsFromAnotherMaster)
    return withoutEffects({ ...node, role: { ...role, pings: role.pings + 1 } });
  const yields = otherVersion > version ? sid : other;
  const event = { type: "another-master", sid, other, version, otherVersion, yields } as const;
  const stepWithEvent: ZenStep = {
    state: { ...node, role: { ...role, pings: 0 } },
    effects: [{ kind: "event", event }],
  };
  if (yields === sid)
    return chainSteps(stepWithEvent, (state) => stepDown(state, "older-state", countEligible(state, members(state))));
  return chainSteps(stepWithEvent, (state) => ({
    state,
    effects: [{ kind: "send", to: other, message: { kind: "rejoin" } }],
  }));
}

/** RejoinClusterRequestHandler */
export function onRejoinRequest(node: Node): ZenStep {
  return node.role.kind === "master"
    ? stepDown(node, "told-to", countEligible(node, members(node)))
    : withoutEffects(node);
}

export function onMasterTimeout(node: Node): ZenStep {
  const { role, sid } = node;
  if (role.kind !== "following") return withoutEffects(node);
  const { retries: of, timeout } = node.options.faultDetection;
  const attempt = role.unanswered + 1;
  const timeoutEvent: ZenEffect = { kind: "event", event: { type: "unanswered", sid, from: role.master, attempt, of } };
  if (attempt >= of)
    return chainSteps({ state: node, effects: [timeoutEvent] }, (state) =>
      onMasterGone(state, role.master, "master-silent"),
    );
  return {
    state: { ...node, role: { ...role, unanswered: attempt } },
    effects: [
      timeoutEvent,
      { kind: "send", to: role.master, message: { kind: "master-ping" } },
      { kind: "timer", name: "master", ms: timeout, awaited: true },
    ],
  };
}

/** MasterFaultDetection.MasterPingRequestHandler */
export function onPingFromNode(node: Node, from: number): ZenStep {
  return { state: node, effects: [{ kind: "send", to: from, message: { kind: answerPing(node, from) } }] };
}

function answerPing(node: Node, from: number): "not-master" | "master-alive" | "not-in-cluster" {
  if (node.role.kind !== "master") return "not-master";
  return members(node).includes(from) ? "master-alive" : "not-in-cluster";
}

export function onMasterAlive(node: Node, from: number): ZenStep {
  const { role } = node;
  if (role.kind !== "following" || role.master !== from) return withoutEffects(node);
  return { state: { ...node, role: { ...role, unanswered: 0 } }, effects: resetMasterTimeout(node) };
}

/** ZenDiscovery.handleMasterGone */
export function onMasterGone(node: Node, master: number, reason: Reason): ZenStep {
  if (node.role.kind !== "following" || node.role.master !== master) return withoutEffects(node);
  return chainSteps(changeRole(node, { kind: "pinging", answers: null }, reason, master), startPingRound);
}
