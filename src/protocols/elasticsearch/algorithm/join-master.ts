/** Join requests are the votes (ZenDiscovery.joinElectedMaster, NodeJoinController). */

import { startPingRound } from "./discover-nodes-by-ping.ts";
import type { RetryEvent } from "./events.ts";
import {
  chainSteps,
  countEligible,
  isRepeatingRounds,
  members,
  type Node,
  withoutEffects,
  type ZenStep,
} from "./node-state.ts";
import { joinAttempts, joinRetryDelayMs } from "./options.ts";
import { abandonElection, publish, startFaultDetection } from "./publish-cluster-state.ts";

export function requestJoin(node: Node, master: number, refusals = 0): ZenStep {
  return {
    state: { ...node, role: { kind: "joining", master, refusals } },
    effects: [
      {
        kind: "send",
        to: master,
        message: { kind: "join" },
        ...(isRepeatingRounds(node) && { heartbeat: true as const }),
      },
      { kind: "timer", name: "join", ms: node.options.joinTimeout, awaited: true },
    ],
  };
}

/** Retries a few times, because the other node may be about to become master (NotMasterException). */
export function onJoinRefused(node: Node, from: number): ZenStep {
  if (node.role.kind !== "joining" || node.role.master !== from) return withoutEffects(node);
  const refusals = node.role.refusals + 1;
  if (refusals >= joinAttempts) return restartPinging(node, "refused");
  return {
    state: { ...node, role: { ...node.role, refusals } },
    effects: [{ kind: "timer", name: "join-again", ms: joinRetryDelayMs, awaited: true }],
  };
}

export function retryJoin(node: Node): ZenStep {
  return node.role.kind === "joining" ? requestJoin(node, node.role.master, node.role.refusals) : withoutEffects(node);
}

export function restartPinging(node: Node, why: RetryEvent["why"]): ZenStep {
  if (node.role.kind !== "joining") return withoutEffects(node);
  const event = { type: "again", sid: node.sid, chosen: node.role.master, why } as const;
  return chainSteps(
    { state: node, effects: [{ kind: "event", event, ...(isRepeatingRounds(node) && { redundant: true as const }) }] },
    startPingRound,
  );
}

/** The node waits for join requests. Those that have already arrived count too. */
export function electSelf(node: Node): ZenStep {
  const ms = Math.floor(node.options.joinTimeout / 2);
  const waiting: Node = { ...node, role: { kind: "elected" } };
  return chainSteps({ state: waiting, effects: [{ kind: "timer", name: "joins", ms, awaited: true }] }, (state) =>
    countJoins(state, state.joins),
  );
}

export function onJoinRequest(node: Node, from: number): ZenStep {
  const joins = node.joins.includes(from) ? node.joins : [...node.joins, from];
  switch (node.role.kind) {
    case "pinging":
      return withoutEffects({ ...node, joins });
    case "elected":
      return countJoins({ ...node, joins }, [from]);
    case "master": {
      const nodes = [...members(node).filter((sid) => sid !== from), from].sort((a, b) => a - b);
      return chainSteps({ state: node, effects: startFaultDetection(node, from) }, (state) => publish(state, nodes));
    }
    default:
      return { state: node, effects: [{ kind: "send", to: from, message: { kind: "join-refused" } }] };
  }
}

/** With a quorum, the node publishes a cluster state (NodeJoinController.checkPendingJoinsAndElectIfNeeded). */
function countJoins(node: Node, from: readonly number[]): ZenStep {
  const nodes = [node.sid, ...node.joins].sort((a, b) => a - b);
  const have = countEligible(node, nodes);
  const need = node.options.minimumMasterNodes;
  const event = { type: "joins", sid: node.sid, from, have, need } as const;
  const counted: ZenStep = {
    state: node,
    effects: [{ kind: "event", event, ...(isRepeatingRounds(node) && { redundant: true as const }) }],
  };
  return have < need ? counted : chainSteps(counted, (state) => publish(state, nodes));
}

export function onJoinTimeout(node: Node): ZenStep {
  return node.role.kind === "elected" && node.publication === null
    ? abandonElection(node, "too-few-joins")
    : withoutEffects(node);
}

export function onJoinerGone(node: Node, gone: number): ZenStep {
  const joins = node.joins.filter((sid) => sid !== gone);
  const next = { ...node, joins };
  if (node.publication === null) return withoutEffects(next);
  const nodes = [node.sid, ...joins].sort((a, b) => a - b);
  if (countEligible(node, nodes) < node.options.minimumMasterNodes) return abandonElection(next, "too-few-joins");
  return members(node).includes(gone) ? publish(next, nodes) : withoutEffects(next);
}
