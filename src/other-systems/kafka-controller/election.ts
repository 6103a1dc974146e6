/**
 * The first broker to create /controller wins (KafkaController.elect, formerly ZookeeperLeaderElector). It increments
 * /controller_epoch with a second request, as Kafka does up to 2.0. Newer versions write both in one transaction.
 */

import type { Reply, Znode } from "../zookeeper-clients/model.ts";
import { ShardedMap } from "../zookeeper-clients/sharded-map.ts";
import { addTask } from "./controller.ts";
import { changeRole, type Draft, emitEvent, sendToZooKeeper } from "./model.ts";
import { requestControlledShutdown, stopBroker } from "./shutdown.ts";
import { brokerPath, controllerEpochPath, controllerPath } from "./znodes.ts";

export function registerBroker(draft: Draft): void {
  createEphemeral(draft, brokerPath(draft.sid));
}

function createEphemeral(draft: Draft, path: string): void {
  const data = String(draft.sid);
  sendToZooKeeper(draft, (session) => ({ kind: "create", session, path, data, ephemeral: true, sequential: false }));
}

/**
 * After a quick restart, the broker's old znode can still exist, and the broker exits. Kafka 0.8 retried instead. See
 * KafkaServer.startup, ZkUtils.registerBrokerInZk (0.9 to 1.0) and KafkaZkClient.CheckedEphemeral.getAfterNodeExists
 * (1.1 to 3.9).
 */
export function onRegistrationReply(draft: Draft, reply: Extract<Reply, { kind: "created" | "failed" }>): void {
  const { session } = draft.client;
  if (session === null || draft.registered) return;
  if (reply.kind === "failed") {
    stopBroker(draft, "already-registered");
    return;
  }
  draft.registered = true;
  emitEvent(draft, { type: "registered", sid: draft.sid, session });
  watchController(draft);
}

function watchController(draft: Draft): void {
  sendToZooKeeper(draft, (session) => ({ kind: "exists", session, path: controllerPath, watch: true }));
}

/** Follows ControllerChangeHandler. */
export function onControllerWatch(draft: Draft, change: string): void {
  if (draft.controller !== null || !draft.registered) return;
  if (change === "deleted") {
    draft.knownController = null;
    changeRole(draft, "LOOKING", "controller-lost");
  }
  watchController(draft);
}

/** Follows KafkaController.elect. */
export function onControllerRead(draft: Draft, znode: Znode | null): void {
  if (draft.controller !== null) return;
  const { sid } = draft;
  if (znode !== null) {
    if (znode.session !== draft.client.session) follow(draft, znode);
    return;
  }
  draft.knownController = null;
  changeRole(draft, "LOOKING", "controller-lost");
  emitEvent(draft, { type: "controller", sid, change: "attempt", epoch: null });
  createEphemeral(draft, controllerPath);
}

function follow(draft: Draft, { owner }: Znode): void {
  draft.knownController = owner;
  changeRole(draft, "FOLLOWING", "controller-known");
  if (draft.shutdown?.isWaitingToRetry === false) requestControlledShutdown(draft);
}

export function onControllerCreateReply(draft: Draft, reply: Extract<Reply, { kind: "created" | "failed" }>): void {
  const { sid } = draft;
  if (reply.kind === "created") {
    sendToZooKeeper(draft, (session) => ({ kind: "exists", session, path: controllerEpochPath, watch: false }));
    return;
  }
  emitEvent(draft, { type: "controller", sid, change: "lost-race", epoch: null, winner: reply.znode?.owner ?? null });
  if (reply.znode !== null) follow(draft, reply.znode);
}

/** Follows KafkaController.incrementControllerEpoch. */
export function onEpochRead(draft: Draft, znode: Znode | null): void {
  if (znode === null) return;
  const { path, version } = znode;
  sendToZooKeeper(draft, (session) => ({ kind: "set", session, path, data: String(Number(znode.data) + 1), version }));
}

/** If another broker incremented the epoch first, this broker gives up /controller. */
export function onEpochRaised(draft: Draft, reply: Extract<Reply, { kind: "done" | "failed" }>): void {
  const { sid } = draft;
  if (reply.kind === "failed" || reply.znode === null) {
    sendToZooKeeper(draft, (session) => ({ kind: "delete", session, path: controllerPath }));
    emitEvent(draft, { type: "controller", sid, change: "resigned", epoch: null, reason: "epoch-raised" });
    watchController(draft);
    return;
  }
  const epoch = Number(reply.znode.data);
  const emptyState = { live: new Map(), leaving: new Set<number>(), partitions: ShardedMap.empty };
  draft.controller = { epoch, ...emptyState, tasks: [], work: null };
  draft.knownController = sid;
  emitEvent(draft, { type: "controller", sid, change: "elected", epoch });
  changeRole(draft, "LEADING", "elected");
  addTask(draft, { kind: "failover" });
}

/** The broker must register again, but keeps leading or following its partitions. */
export function onSessionLost(draft: Draft): void {
  const { sid, controller } = draft;
  if (controller !== null) {
    const { epoch } = controller;
    emitEvent(draft, { type: "controller", sid, change: "resigned", epoch, reason: "session-expired" });
  }
  draft.controller = null;
  draft.registered = false;
  draft.knownController = null;
  draft.pendingWriters = ShardedMap.empty;
  changeRole(draft, "LOOKING", "session-expired");
}
