import type { Address, Input, Step } from "../protocol-runner/protocol.ts";
import { type Client, clientStep } from "../zookeeper-clients/client.ts";
import type { Reply } from "../zookeeper-clients/model.ts";
import { addTask, onBrokerRead, onBrokersListed, onPartitionRead, onPartitionWritten } from "./controller.ts";
import { onControllerRpc } from "./controller-rpcs.ts";
import {
  onControllerCreateReply,
  onControllerRead,
  onControllerWatch,
  onEpochRaised,
  onEpochRead,
  onRegistrationReply,
  onSessionLost,
  registerBroker,
} from "./election.ts";
import type { KafkaEvent, StateEvent } from "./events.ts";
import { onFetchResponse, onLeaderDisconnected, repeatFetches } from "./follower.ts";
import { brokerWithLeader } from "./initial-state.ts";
import type { BrokerMessage, KafkaMessage } from "./model.ts";
import { type Broker, changeRole, type Draft, downBroker, type KafkaEffect, takeWriter } from "./model.ts";
import {
  answerPendingFetches,
  appendClientRecords,
  lagTimer,
  onFetchRequest,
  onFollowerLag,
  onIsrWritten,
} from "./partition-leader.ts";
import { logOf } from "./replica-log.ts";
import { onShutdownReply, requestControlledShutdown, retryControlledShutdown, shutdownTimer } from "./shutdown.ts";
import { brokerOf, brokersPath, controllerEpochPath, controllerPath, partitionOf } from "./znodes.ts";

type BrokerStep = Step<Broker, KafkaMessage, KafkaEvent | StateEvent>;

export function brokerStep(broker: Broker, input: Input<KafkaMessage>): BrokerStep {
  if (input.kind === "initial-leader") return brokerWithLeader(broker, input.leader, input.up);
  if (broker.role === "DOWN" && input.kind !== "start") return { state: broker, effects: [] };
  const routineEffects = handleRoutineInput(broker, input);
  if (routineEffects !== null) return { state: broker, effects: routineEffects };
  const { client, effects, sessionChange, replies } = clientStep(broker.client, input);
  const draft = draftOf(broker, client, effects);
  if (sessionChange === "expired") onSessionLost(draft);
  if (sessionChange === "connected") registerBroker(draft);
  for (const reply of replies) onZooKeeperReply(draft, reply);
  handleInput(draft, input);
  return stepOf(draft);
}

/** A fast path for inputs that leave the broker's state unchanged, such as a ping. Returns null for other inputs. */
function handleRoutineInput(broker: Broker, input: Input<KafkaMessage>): readonly KafkaEffect[] | null {
  if (input.kind === "timer") {
    if (input.name === "ping") return clientStep(broker.client, input).effects;
    return input.name === "fetch" ? repeatFetches(broker) : null;
  }
  if (input.kind === "release") return broker.reach === null ? [] : null;
  if (input.kind === "disconnected") return isFollowerOf(broker, input.from) ? null : [];
  if (input.kind !== "message") return null;
  const { from, message } = input;
  if (message.kind === "pong" && broker.client.connection === "open") return clientStep(broker.client, input).effects;
  const isHeartbeat = message.kind === "Fetch" && message.partitions.length === 0;
  return isHeartbeat && from !== "zookeeper" && !broker.lagging.has(from) ? [lagTimer(broker, from)] : null;
}

function isFollowerOf({ replicas }: Broker, sid: Address): boolean {
  for (const { leader } of replicas.values()) if (leader === sid) return true;
  return false;
}

/** Names every field, because `...broker` is many times slower in V8. */
function draftOf(broker: Broker, client: Client, effects: readonly KafkaEffect[]): Draft {
  return {
    kind: broker.kind,
    sid: broker.sid,
    options: broker.options,
    client,
    registered: broker.registered,
    role: broker.role,
    knownController: broker.knownController,
    epoch: broker.epoch,
    replicas: broker.replicas,
    reach: broker.reach,
    lagging: broker.lagging,
    pendingWriters: broker.pendingWriters,
    controller: broker.controller,
    initialRecordsBySid: broker.initialRecordsBySid,
    shutdown: broker.shutdown,
    effects: effects.slice(),
  };
}

function stepOf(draft: Draft): BrokerStep {
  const state: Broker = {
    kind: draft.kind,
    sid: draft.sid,
    options: draft.options,
    client: draft.client,
    registered: draft.registered,
    role: draft.role,
    knownController: draft.knownController,
    epoch: draft.epoch,
    replicas: draft.replicas,
    reach: draft.reach,
    lagging: draft.lagging,
    pendingWriters: draft.pendingWriters,
    controller: draft.controller,
    initialRecordsBySid: draft.initialRecordsBySid,
    shutdown: draft.shutdown,
  };
  return { state, effects: draft.effects };
}

/** Only the replicas' logs and high watermarks survive. */
export function crashedBroker({ sid, options, initialRecordsBySid, replicas: kept }: Broker): Broker {
  const replicas = [...kept].map(
    ([name, replica]) => [name, { ...replica, leader: null, epoch: -1, waiting: false, led: null }] as const,
  );
  return downBroker(sid, options, initialRecordsBySid, new Map(replicas));
}

/** The broker still hosts the same partitions, but has no records. */
export function wipedBroker(broker: Broker): Broker {
  const crashed = crashedBroker(broker);
  const replicas = [...crashed.replicas].map(
    ([name, replica]) => [name, { ...replica, log: logOf(0), highWatermark: 0 }] as const,
  );
  return { ...crashed, replicas: new Map(replicas) };
}

function handleInput(draft: Draft, input: Input<KafkaMessage>): void {
  switch (input.kind) {
    case "start":
      changeRole(draft, "LOOKING", input.reason);
      break;
    case "timer":
      onTimer(draft, input.name);
      break;
    case "message":
      if (input.from !== "zookeeper") onBrokerMessage(draft, input.from, input.message as BrokerMessage);
      break;
    case "disconnected":
      onLeaderDisconnected(draft, input.from);
      break;
    case "write":
      appendClientRecords(draft, input.count, input.reach);
      break;
    case "command":
      onCommand(draft, input.name, input.argument);
      break;
    case "release":
      if (draft.reach !== null) {
        draft.reach = null;
        answerPendingFetches(draft, draft.replicas.keys());
      }
      break;
    case "initial-leader":
      break;
  }
}

const lagPrefix = "lag-";

function onTimer(draft: Draft, name: string): void {
  if (name === shutdownTimer) retryControlledShutdown(draft);
  else if (name.startsWith(lagPrefix)) onFollowerLag(draft, Number(name.slice(lagPrefix.length)));
}

function onCommand(draft: Draft, name: string, argument: unknown): void {
  if (name === "shut-down") {
    if ((argument as number[]).includes(draft.sid)) requestControlledShutdown(draft);
  } else if (name === "preferred-election") {
    addTask(draft, { kind: "preferred", partitions: argument === true ? null : (argument as string[]) });
  } else if (name === "reassign") {
    addTask(draft, { kind: "reassign", targets: argument as Record<string, number[]> });
  }
}

function onBrokerMessage(draft: Draft, from: number, message: BrokerMessage): void {
  switch (message.kind) {
    case "LeaderAndIsr":
    case "UpdateMetadata":
    case "StopReplica":
      onControllerRpc(draft, from, message);
      break;
    case "ControlledShutdown":
      addTask(draft, { kind: "shut-down", broker: from });
      break;
    case "ControlledShutdownResponse":
      onShutdownReply(draft, message.remaining);
      break;
    case "Fetch":
      onFetchRequest(draft, from, message.partitions);
      break;
    case "FetchResponse":
      onFetchResponse(draft, from, message.partitions);
      break;
    // A rejected controller does nothing. It resigns when it learns that its session has expired.
    case "StaleControllerEpoch":
      break;
  }
}

function onZooKeeperReply(draft: Draft, reply: Reply): void {
  switch (reply.kind) {
    case "created":
      if (reply.path === controllerPath) onControllerCreateReply(draft, reply);
      else onRegistrationReply(draft, reply);
      break;
    case "failed":
      onRequestFailed(draft, reply);
      break;
    case "done":
      onRequestDone(draft, reply);
      break;
    case "znode":
      onZnodeRead(draft, reply);
      break;
    case "names":
      onBrokersListed(draft, reply.names);
      break;
    case "watch":
      watchFired(draft, reply.path, reply.change);
      break;
    default:
      break;
  }
}

function onRequestFailed(draft: Draft, reply: Extract<Reply, { kind: "failed" }>): void {
  const { path, request } = reply;
  if (path === controllerPath && request === "create") onControllerCreateReply(draft, reply);
  else if (path === controllerEpochPath) onEpochRaised(draft, reply);
  else if (partitionOf(path) !== null) onStateWriteReply(draft, reply);
  else if (request === "create") onRegistrationReply(draft, reply);
}

function onRequestDone(draft: Draft, reply: Extract<Reply, { kind: "done" }>): void {
  if (reply.path === controllerEpochPath) onEpochRaised(draft, reply);
  else if (partitionOf(reply.path) !== null) onStateWriteReply(draft, reply);
}

function onStateWriteReply(draft: Draft, reply: Extract<Reply, { kind: "done" | "failed" }>): void {
  const writer = takeWriter(draft, reply.path);
  if (writer === "controller") onPartitionWritten(draft, reply);
  else if (writer !== undefined) onIsrWritten(draft, reply.path, writer, reply.kind === "done" ? reply.znode : null);
}

function onZnodeRead(draft: Draft, { path, znode }: Extract<Reply, { kind: "znode" }>): void {
  const sid = brokerOf(path);
  if (path === controllerPath) onControllerRead(draft, znode);
  else if (path === controllerEpochPath) onEpochRead(draft, znode);
  else if (sid !== null) onBrokerRead(draft, sid, znode);
  else onPartitionRead(draft, path, znode);
}

function watchFired(draft: Draft, path: string, change: string): void {
  const partition = partitionOf(path);
  if (path === controllerPath) onControllerWatch(draft, change);
  else if (path === brokersPath) addTask(draft, { kind: "brokers" });
  else if (partition !== null) addTask(draft, { kind: "moving", partition });
}
