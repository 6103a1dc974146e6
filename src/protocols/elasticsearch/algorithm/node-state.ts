import type { ActorState, Address, Effect, Ensemble, Step } from "../../../simulation/protocol-runner/protocol.ts";
import { counterOf } from "../../../zxid.ts";
import type { Reason, ZenEvent } from "./events.ts";
import type { ZenMessage } from "./network-messages.ts";
import type { ZenOptions } from "./options.ts";
import type { Answers } from "./ping-responses.ts";

export type Role =
  | { readonly kind: "down" }
  /** The node has no master and is collecting ping replies. */
  | { readonly kind: "pinging"; readonly answers: Answers }
  /** The node has asked to join `master` and has been refused `refusals` times. */
  | { readonly kind: "joining"; readonly master: number; readonly refusals: number }
  /** The node has chosen itself as master and is waiting for other nodes to join it. */
  | { readonly kind: "elected" }
  | { readonly kind: "following"; readonly master: number; readonly unanswered: number }
  /**
   * The Elasticsearch node is the master. `pings` counts the health checks that it has received from another node that
   * also claims to be master.
   */
  | { readonly kind: "master"; readonly unanswered: MissedPings; readonly pings: number };

/** Number of consecutive unanswered pings, by sid. Responsive nodes have no entry. */
export type MissedPings = Readonly<Record<number, number>>;

/** The state of one Elasticsearch node. A node knows which other nodes exist, but not which are running. */
export interface Node {
  readonly sid: number;
  readonly options: ZenOptions;
  /** The sids of all other nodes. */
  readonly peers: readonly number[];
  /** The sids of all master-eligible nodes. */
  readonly eligible: ReadonlySet<number>;
  readonly role: Role;
  /** Number of ping rounds that this node has started so far. */
  readonly round: number;
  /** Version of the last applied cluster state. It is 0 after the process starts. */
  readonly version: number;
  /** The nodes in the last applied cluster state. The list is emptied when this node starts to search for a master. */
  readonly nodes: readonly number[];
  /**
   * The nodes that have sent this Elasticsearch node a join request while it had no master. If this node tries to
   * become master, these requests count as votes (NodeJoinController.ElectionContext).
   */
  readonly joins: readonly number[];
  /** The new cluster state that this node has sent out but not yet committed, or null if there is none. */
  readonly publication: Publication | null;
  /** A cluster state that this node has acknowledged but that is not yet committed. */
  readonly pending: (ClusterState & { readonly from: number }) | null;
  /** The result of the last ping round, and the number of consecutive rounds with that result. */
  readonly lastRound: { readonly result: string; readonly times: number };
}

interface ClusterState {
  readonly version: number;
  readonly nodes: readonly number[];
}

export interface Publication extends ClusterState {
  /** The nodes that have acknowledged the published cluster state, including the node that published it. */
  readonly acked: readonly number[];
  readonly refused: readonly number[];
}

export type ZenEffect = Effect<ZenMessage, ZenEvent>;
export type ZenStep = Step<Node, ZenMessage, ZenEvent>;

/** Creates the initial state of every node. All nodes are down. */
export function createInitialNodes({ servers, leader, options }: Ensemble<ZenOptions>): ReadonlyMap<Address, Node> {
  const leaderZxid = servers.find(({ sid }) => sid === leader)?.zxid;
  const sids = servers.map(({ sid }) => sid);
  const eligible = new Set(servers.filter(({ role }) => role === "participant").map(({ sid }) => sid));
  return new Map(
    servers.map(({ sid, zxid }) => {
      const peers = sids.filter((other) => other !== sid);
      // A scenario describes how new a server's data is with a zxid. Elasticsearch uses a cluster state version for
      // that, so take the zxid's counter as the version. Use at least 1, because 0 means "no cluster state".
      const version = Math.max(1, counterOf(leaderZxid !== undefined && leaderZxid < zxid ? leaderZxid : zxid));
      return [sid, { ...downNodeDefaults, sid, options, peers, eligible, version }];
    }),
  );
}

const downNodeDefaults = {
  role: { kind: "down" },
  round: 0,
  nodes: [],
  joins: [],
  publication: null,
  pending: null,
  lastRound: { result: "", times: 0 },
} as const;

/** Returns an Elasticsearch node's state after a crash: down, and without a cluster state (version 0). */
export function crash({ sid, options, peers, eligible, round }: Node): Node {
  const { role, nodes, joins, publication, pending, lastRound } = downNodeDefaults;
  return { sid, options, peers, eligible, role, round, version: 0, nodes, joins, publication, pending, lastRound };
}

/**
 * Returns a copy of the node with a new role. It avoids `...node`, which is too slow for code that runs on every ping.
 */
export function withRole(node: Node, role: Role): Node {
  const { sid, options, peers, eligible, round, version, nodes, joins, publication, pending, lastRound } = node;
  return { sid, options, peers, eligible, role, round, version, nodes, joins, publication, pending, lastRound };
}

export function isEligible(node: Node, sid = node.sid): boolean {
  return node.eligible.has(sid);
}

/** Returns the nodes in a master's newest cluster state, whether or not it is committed. */
export function members(node: Node): readonly number[] {
  return (node.publication ?? node).nodes;
}

export function countEligible(node: Node, sids: readonly number[]): number {
  return sids.filter((sid) => node.eligible.has(sid)).length;
}

/** Returns the sid of the node's master (its own sid if it is master), or null if it has none. */
export function masterOf({ sid, role }: Node): number | null {
  if (role.kind === "master") return sid;
  return role.kind === "following" ? role.master : null;
}

/**
 * Maps an Elasticsearch node's role to the ZooKeeper-style state that the trace shows, such as LEADING for the master.
 * A follower that is not allowed to become master is shown as OBSERVING.
 */
export function stateOf(node: Node): ActorState {
  switch (node.role.kind) {
    case "down":
      return "DOWN";
    case "master":
      return "LEADING";
    case "following":
      return isEligible(node) ? "FOLLOWING" : "OBSERVING";
    default:
      return "LOOKING";
  }
}

/** Changes the node's role. Emits a `state` event if the change is visible in the trace, such as LOOKING to LEADING. */
export function changeRole(node: Node, role: Role, reason: Reason, master?: number): ZenStep {
  const next = { ...node, role };
  const [from, to] = [stateOf(node), stateOf(next)];
  if (from === to) return { state: next, effects: [] };
  const masterField = master !== undefined && { master };
  const event = { type: "state", sid: node.sid, from, to, reason, ...masterField } as const;
  return { state: next, effects: [{ kind: "event", event }] };
}

/**
 * Runs two actions of an Elasticsearch node in sequence. `step` is the result of the first action, and `next` is called
 * with the node's updated state. The messages, timers and events of both actions are concatenated.
 */
export function chainSteps(step: ZenStep, next: (node: Node) => ZenStep): ZenStep {
  const { state, effects } = next(step.state);
  return { state, effects: [...step.effects, ...effects] };
}

/** Returns a result in which the node does nothing: it sends no messages, sets no timers and emits no events. */
export function withoutEffects(state: Node): ZenStep {
  return { state, effects: [] };
}

/**
 * Checks whether an Elasticsearch node is stuck: its last three searches for a master all had the same result. The
 * simulation can then end a scenario step even though this node is still sending pings.
 */
export function isRepeatingRounds({ lastRound }: Node): boolean {
  return lastRound.times > 2;
}
