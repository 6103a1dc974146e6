import type { Address, ClusterView, Ensemble, Input, Outcome, Protocol } from "../protocol-runner/protocol.ts";
import {
  findMaster,
  onJoinerGone,
  onJoinRefused,
  onJoinRequest,
  onJoinTimeout,
  rankCandidates,
  restartPinging,
  retryJoin,
} from "./election.ts";
import type { ZenEvent } from "./events.ts";
import * as faults from "./fault-detection.ts";
import {
  chainSteps,
  changeRole,
  countEligible,
  crash,
  createInitialNodes,
  isEligible,
  masterOf,
  members,
  type Node,
  stateOf,
  withoutAnswersOf,
  withoutEffects,
  type ZenMessage,
  type ZenStep,
} from "./model.ts";
import type { ZenOptions } from "./options.ts";
import { answerPing, onPingResponse, sendPings, startPingRound } from "./pings.ts";
import {
  onPublishAck,
  onPublishFailed,
  onPublishRefused,
  onStateCommitted,
  onStatePublished,
  resetMasterTimeout,
  startFaultDetection,
  stepDown,
} from "./publish.ts";

/**
 * Zen discovery, the master election of Elasticsearch 5.0 to 6.8 (org.elasticsearch.discovery.zen). Comments use the
 * class and method names of 6.8. The cluster state is modelled only as a list of nodes, without shards.
 */
export const zen: Protocol<Node, ZenMessage, ZenEvent, ZenOptions> = {
  name: "elasticsearch",
  begin: createInitialNodes,
  step,
  crash,
  status,
  quietMs,
  // Every node pings every other node and gets an answer.
  minElectionInputs: (nodes) => 2 * nodes * (nodes - 1),
  outcome,
};

/** Client writes are ignored: in Elasticsearch they go to the shards, not to the master. */
export function step(node: Node, input: Input<ZenMessage>): ZenStep {
  switch (input.kind) {
    case "initial-leader":
      return withLeader(node, input.leader, input.up);
    case "start":
      return chainSteps(
        changeRole({ ...node, version: 0 }, { kind: "pinging", answers: null }, input.reason),
        startPingRound,
      );
    case "message":
      return receive(node, input.from, input.message);
    case "timer":
      return onTimer(node, input.name);
    case "disconnected":
      return onDisconnected(node, input.from);
    case "release":
      return stepDownIfTooFewNodes(node);
    default:
      return withoutEffects(node);
  }
}

function withLeader(node: Node, master: number, up: readonly number[]): ZenStep {
  const nodes = [...up].sort((a, b) => a - b);
  if (node.sid !== master) {
    const state: Node = { ...node, role: { kind: "following", master, unanswered: 0 }, nodes };
    return { state, effects: resetMasterTimeout(node) };
  }
  const state: Node = { ...node, role: { kind: "master", unanswered: {}, pings: 0 }, nodes };
  return { state, effects: nodes.flatMap((sid) => (sid === master ? [] : startFaultDetection(node, sid))) };
}

/** A scenario can name an initial master while most nodes are down. */
function stepDownIfTooFewNodes(node: Node): ZenStep {
  if (node.role.kind !== "master") return withoutEffects(node);
  const have = countEligible(node, members(node));
  return have < node.options.minimumMasterNodes ? stepDown(node, "not-enough-nodes", have) : withoutEffects(node);
}

function receive(node: Node, from: Address, message: ZenMessage): ZenStep {
  if (from === "zookeeper") return withoutEffects(node);
  switch (message.kind) {
    case "ping":
      return answerPing(node, from, message);
    case "ping-response":
      return onPingResponse(node, { sid: from, master: message.master, version: message.version }, message.round);
    case "join":
      return onJoinRequest(node, from);
    case "join-refused":
      return onJoinRefused(node, from);
    case "publish":
      return onStatePublished(node, from, message.version, message.nodes);
    case "publish-ack":
      return onPublishAck(node, from, message.version);
    case "publish-refused":
      return onPublishRefused(node, from, message.version);
    case "commit":
      return onStateCommitted(node, from, message.version);
    case "node-ping":
      return faults.onPingFromMaster(node, from, message.version, message.attempt);
    case "node-alive":
      return faults.onNodeAlive(node, from);
    case "master-ping":
      return faults.onPingFromNode(node, from);
    case "master-alive":
      return faults.onMasterAlive(node, from);
    case "not-master":
      return faults.onMasterGone(node, from, "no-longer-master");
    case "not-in-cluster":
      return faults.onMasterGone(node, from, "not-in-cluster");
    case "rejoin":
      return faults.onRejoinRequest(node);
  }
}

/** Some timer names include a number, such as the sid in `ping 3`. */
function onTimer(node: Node, timerName: string): ZenStep {
  const [name, sid] = timerName.split(" ");
  switch (name) {
    case "round":
      return findMaster(node);
    case "ask":
      return sendPings(node);
    case "join":
      return restartPinging(node, "no-answer");
    case "join-again":
      return retryJoin(node);
    case "joins":
      return onJoinTimeout(node);
    case "commit":
      return onPublishFailed(node);
    case "master":
      return faults.onMasterTimeout(node);
    case "ping":
      return faults.pingNode(node, Number(sid));
    case "silent":
      return faults.onNodeTimeout(node, Number(sid));
    default:
      return withoutEffects(node);
  }
}

function onDisconnected(node: Node, gone: number): ZenStep {
  const { role } = node;
  switch (role.kind) {
    case "pinging": {
      const answers = withoutAnswersOf(role.answers, gone);
      return withoutEffects({ ...node, role: { ...role, answers }, joins: node.joins.filter((sid) => sid !== gone) });
    }
    case "joining":
      return role.master === gone ? restartPinging(node, "crashed") : withoutEffects(node);
    case "elected":
      return onJoinerGone(node, gone);
    case "following":
      return faults.onMasterGone(node, gone, "master-crashed");
    case "master":
      return faults.evictNode(node, gone, "crashed");
    default:
      return withoutEffects(node);
  }
}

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
