/**
 * All servers watch the leader znode of each partition. When it is deleted, they all try to create it at once.
 * ZooKeeper's documentation warns against this "herd effect".
 */
import type { Input } from "../protocol-runner/protocol.ts";
import { clientStep, clientWithLeader, type SessionChange } from "../zookeeper-clients/client.ts";
import type { Reply, Request } from "../zookeeper-clients/model.ts";
import { initialSession } from "../zookeeper-clients/service.ts";
import {
  leaderPath,
  partitionOf,
  type RaceEffect,
  type RaceMessage,
  type RaceRoleEvent,
  type RaceStep,
  type Replica,
  type ViewEvent,
} from "./model.ts";

type Role = RaceRoleEvent["to"];

/** A server has a role in each partition, but the trace shows only that in partition 1. */
export function roleOf({ up, sid, leaders }: Replica): Role | "DOWN" {
  if (!up) return "DOWN";
  const [first = null] = leaders;
  if (first === null) return "LOOKING";
  return first === sid ? "LEADING" : "FOLLOWING";
}

export function replicaStep(replica: Replica, input: Input<RaceMessage>): RaceStep {
  if (input.kind === "initial-leader") return withLeader(replica, input.leader, input.up);
  const step = clientStep(replica.client, input);
  const known = step.client === replica.client ? replica : { ...replica, client: step.client };
  const draft: Draft = { replica: known, effects: [...step.effects] };
  if (input.kind === "start") begin(draft, input.reason);
  if (step.sessionChange !== null) onSessionChange(draft, step.sessionChange);
  for (const reply of step.replies) onReply(draft, reply);
  return { state: draft.replica, effects: draft.effects };
}

interface Draft {
  replica: Replica;
  readonly effects: RaceEffect[];
}

function withLeader(replica: Replica, leader: number, up: readonly number[]): RaceStep {
  const { client, effects } = clientWithLeader(replica.client.timeoutMs, initialSession(up, replica.sid));
  return { state: { ...replica, up: true, client, leaders: replica.leaders.map(() => leader) }, effects };
}

function begin(draft: Draft, reason: string): void {
  draft.replica = { ...draft.replica, up: true };
  draft.effects.push(roleEvent(draft.replica.sid, "DOWN", "LOOKING", reason));
}

/** A disconnected leader keeps leading until ZooKeeper reports that its session expired. */
function onSessionChange(draft: Draft, change: SessionChange): void {
  const { leaders } = draft.replica;
  if (change === "connected") {
    for (const index of leaders.keys()) createZnode(draft, index + 1);
  }
  if (change !== "expired") return;
  leaders.forEach((leader, index) => {
    if (leader !== null) setLeader(draft, index + 1, null, "session-expired");
  });
}

function onReply(draft: Draft, reply: Reply): void {
  const partition = "path" in reply ? partitionOf(reply.path) : null;
  if (partition === null) return;
  switch (reply.kind) {
    case "created":
      setLeader(draft, partition, draft.replica.sid, "created");
      readZnode(draft, partition);
      break;
    case "failed":
      // After a failed create, read the znode to learn who leads. After a failed read, it is gone, so create it.
      if (reply.request === "create") readZnode(draft, partition);
      else createZnode(draft, partition);
      break;
    case "znode":
      setLeader(draft, partition, reply.znode?.owner ?? null, "read");
      break;
    case "watch":
      setLeader(draft, partition, null, "watch");
      createZnode(draft, partition);
      break;
    default:
      break;
  }
}

function setLeader(draft: Draft, partition: number, leader: number | null, why: ViewEvent["why"]): void {
  const { replica } = draft;
  if (replica.leaders[partition - 1] === leader) return;
  const from = roleOf(replica);
  draft.replica = { ...replica, leaders: replica.leaders.with(partition - 1, leader) };
  const { sid } = replica;
  draft.effects.push({ kind: "event", event: { type: "view", sid, partition, leader, why } });
  const to = roleOf(draft.replica);
  if (to !== from && to !== "DOWN") draft.effects.push(roleEvent(sid, from, to, why));
}

function roleEvent(sid: number, from: Role | "DOWN", to: Role, reason: string): RaceEffect {
  return { kind: "event", event: { type: "state", sid, from, to, reason } };
}

function createZnode({ replica: { client, sid }, effects }: Draft, partition: number): void {
  const { session } = client;
  if (session === null) return;
  const path = leaderPath(partition);
  const message: Request = { kind: "create", session, path, data: String(sid), ephemeral: true, sequential: false };
  effects.push({ kind: "send", to: "zookeeper", message });
}

function readZnode({ replica, effects }: Draft, partition: number): void {
  const { session } = replica.client;
  if (session === null) return;
  const message: Request = { kind: "get", session, path: leaderPath(partition), watch: true };
  effects.push({ kind: "send", to: "zookeeper", message });
}
