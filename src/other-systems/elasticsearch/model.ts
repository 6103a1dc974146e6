import { counterOf } from "../../core/zxid.ts";
import type { ActorState, Address, Effect, Ensemble, Step } from "../protocol-runner/protocol.ts";
import type { Reason, ZenEvent } from "./events.ts";
import type { ZenOptions } from "./options.ts";

/** Sent to all other nodes by a node without a master (UnicastZenPing). */
interface Ping {
  readonly kind: "ping";
  readonly round: number;
  /** Set if the sender is stuck in rounds with the same result. A step does not wait for this ping or its reply. */
  readonly vain?: true;
}

/** ZenPing.PingResponse */
interface PingResponse {
  readonly kind: "ping-response";
  readonly round: number;
  readonly master: number | null;
  readonly version: number;
}

/** MembershipAction. During an election, it is a vote. */
interface Join {
  readonly kind: "join";
}

/** NotMasterException */
interface JoinRefused {
  readonly kind: "join-refused";
}

/** PublishClusterStateAction, phase one. The simulated cluster state is just a list of nodes. */
interface Publish {
  readonly kind: "publish";
  readonly version: number;
  readonly nodes: readonly number[];
}

interface PublishAck {
  readonly kind: "publish-ack" | "publish-refused";
  readonly version: number;
}

/** PublishClusterStateAction, phase two: enough nodes have acknowledged the state. */
interface Commit {
  readonly kind: "commit";
  readonly version: number;
}

/** NodesFaultDetection. `attempt` is 1 for the regular ping, and higher for a retry. */
interface NodePing {
  readonly kind: "node-ping";
  readonly version: number;
  readonly attempt: number;
}

/** MasterFaultDetection: sent after the master has been silent for a while. */
interface MasterPing {
  readonly kind: "master-ping";
}

interface Alive {
  readonly kind: "node-alive" | "master-alive";
}

/** Tells a node that its master is no longer master, or has removed the node from the cluster. */
interface PingRejected {
  readonly kind: "not-master" | "not-in-cluster";
}

/** Tells a second master to step down (ZenDiscovery.RejoinClusterRequest). */
interface Rejoin {
  readonly kind: "rejoin";
}

export type ZenMessage =
  | Ping
  | PingResponse
  | Join
  | JoinRefused
  | Publish
  | PublishAck
  | Commit
  | NodePing
  | MasterPing
  | Alive
  | PingRejected
  | Rejoin;

export interface PingAnswer {
  readonly sid: number;
  readonly master: number | null;
  readonly version: number;
}

/** Newest first. It is a linked list, so that adding an answer copies nothing. */
type Answers = { readonly newest: PingAnswer; readonly earlier: Answers } | null;

/** The latest answer of each node. */
export function answersBySid(answers: Answers): Map<number, PingAnswer> {
  const bySid = new Map<number, PingAnswer>();
  for (let rest = answers; rest; rest = rest.earlier) {
    if (!bySid.has(rest.newest.sid)) bySid.set(rest.newest.sid, rest.newest);
  }
  return bySid;
}

export function withoutAnswersOf(answers: Answers, sid: number): Answers {
  const others = [...answersBySid(answers).values()].filter((heard) => heard.sid !== sid);
  return others.reduceRight<Answers>((earlier, newest) => ({ newest, earlier }), null);
}

export type Role =
  | { readonly kind: "down" }
  | { readonly kind: "pinging"; readonly answers: Answers }
  | { readonly kind: "joining"; readonly master: number; readonly refusals: number }
  /** The node has chosen itself as master and is waiting for other nodes to join it. */
  | { readonly kind: "elected" }
  | { readonly kind: "following"; readonly master: number; readonly unanswered: number }
  /** `pings` counts the pings from another node that also claims to be master. */
  | { readonly kind: "master"; readonly unanswered: MissedPings; readonly pings: number };

/** Number of consecutive unanswered pings, by sid. Responsive nodes have no entry. */
type MissedPings = Readonly<Record<number, number>>;

/** A node knows which other nodes exist, but not which are running. */
export interface Node {
  readonly sid: number;
  readonly options: ZenOptions;
  readonly peers: readonly number[];
  readonly eligible: ReadonlySet<number>;
  readonly role: Role;
  readonly round: number;
  /** Of the last applied cluster state. It is 0 after the process starts. */
  readonly version: number;
  /** Of the last applied cluster state. Emptied when this node starts to search for a master. */
  readonly nodes: readonly number[];
  /** The nodes that asked to join while this node had no master (NodeJoinController.ElectionContext). */
  readonly joins: readonly number[];
  /** The cluster state that this node has sent out but not yet committed. */
  readonly publication: Publication | null;
  /** A cluster state that this node has acknowledged but that is not yet committed. */
  readonly pending: (ClusterState & { readonly from: number }) | null;
  /** The result of the last ping round, and the number of consecutive rounds with that result. */
  readonly lastRound: { readonly result: string | null; readonly times: number };
}

interface ClusterState {
  readonly version: number;
  readonly nodes: readonly number[];
}

export interface Publication extends ClusterState {
  /** Includes the node that published the state. */
  readonly acked: readonly number[];
  readonly refused: readonly number[];
}

export type ZenEffect = Effect<ZenMessage, ZenEvent>;
export type ZenStep = Step<Node, ZenMessage, ZenEvent>;

export function createInitialNodes({ servers, leader, options }: Ensemble<ZenOptions>): ReadonlyMap<Address, Node> {
  const leaderZxid = servers.find(({ sid }) => sid === leader)?.zxid;
  const sids = servers.map(({ sid }) => sid);
  const eligible = new Set(servers.filter(({ role }) => role === "participant").map(({ sid }) => sid));
  return new Map(
    servers.map(({ sid, zxid }) => {
      const peers = sids.filter((other) => other !== sid);
      // The zxid's counter stands for the version. It is at least 1, because 0 means "no cluster state".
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
  lastRound: { result: null, times: 0 },
} as const;

export function crash({ sid, options, peers, eligible, round }: Node): Node {
  const { role, nodes, joins, publication, pending, lastRound } = downNodeDefaults;
  return { sid, options, peers, eligible, role, round, version: 0, nodes, joins, publication, pending, lastRound };
}

/** Avoids `...node`, which is too slow for code that runs on every ping. */
export function withRole(node: Node, role: Role): Node {
  const { sid, options, peers, eligible, round, version, nodes, joins, publication, pending, lastRound } = node;
  return { sid, options, peers, eligible, role, round, version, nodes, joins, publication, pending, lastRound };
}

export function isEligible(node: Node, sid = node.sid): boolean {
  return node.eligible.has(sid);
}

/** The nodes in a master's newest cluster state, whether or not it is committed. */
export function members(node: Node): readonly number[] {
  return (node.publication ?? node).nodes;
}

export function countEligible(node: Node, sids: readonly number[]): number {
  return sids.filter((sid) => node.eligible.has(sid)).length;
}

/** A master's master is itself. */
export function masterOf({ sid, role }: Node): number | null {
  if (role.kind === "master") return sid;
  return role.kind === "following" ? role.master : null;
}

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

export function changeRole(node: Node, role: Role, reason: Reason, master?: number): ZenStep {
  const next = { ...node, role };
  const from = stateOf(node);
  const to = stateOf(next);
  if (from === to) return { state: next, effects: [] };
  const masterField = master !== undefined && { master };
  const event = { type: "state", sid: node.sid, from, to, reason, ...masterField } as const;
  return { state: next, effects: [{ kind: "event", event }] };
}

/** Runs `next` on the state after `step`, and concatenates the effects. */
export function chainSteps(step: ZenStep, next: (node: Node) => ZenStep): ZenStep {
  const { state, effects } = next(step.state);
  return { state, effects: [...step.effects, ...effects] };
}

export function withoutEffects(state: Node): ZenStep {
  return { state, effects: [] };
}

/** Whether the last three ping rounds had the same result. A step can then end although the node still pings. */
export function isRepeatingRounds({ lastRound }: Node): boolean {
  return lastRound.times > 2;
}
