/**
 * Simulates how Kafka's brokers elect a controller. The first broker to create the znode /controller wins
 * (KafkaController.elect, formerly ZookeeperLeaderElector).
 *
 * The winner then sends a second request to ZooKeeper, to increment /controller_epoch. This is how Kafka 2.0 and older
 * work. Newer versions write both znodes in one transaction.
 */

import type { Reply, Znode } from "../../zookeeper-clients/algorithm/client-server-messages.ts";
import { ShardedMap } from "../../zookeeper-clients/algorithm/immutable-sharded-map.ts";
import { requestControlledShutdown, stopBroker } from "./controlled-shutdown.ts";
import { addTask } from "./controller.ts";
import { changeRole, type Draft, emitEvent, sendToZooKeeper } from "./model/broker-state.ts";
import { brokerPath, controllerEpochPath, controllerPath } from "./model/znodes.ts";

/** Creates the broker's ephemeral znode under /brokers/ids. Called whenever the broker gets a new session. */
export function registerBroker(draft: Draft): void {
  const { sid } = draft;
  const path = brokerPath(sid);
  sendToZooKeeper(draft, (session) => ({
    kind: "create",
    session,
    path,
    data: `${sid}`,
    ephemeral: true,
    sequential: false,
  }));
}

/**
 * Handles ZooKeeper's reply when a Kafka broker tries to create its znode under /brokers/ids.
 *
 * After a quick restart, the znode from before the restart can still exist. The request then fails, and the broker
 * exits. (Kafka 0.8 retried instead.)
 *
 * In Kafka's source, see KafkaServer.startup and:
 * - 0.9 to 1.0: ZkUtils.registerBrokerInZk
 * - 1.1 to 3.9: KafkaZkClient.CheckedEphemeral.getAfterNodeExists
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

/** Reads /controller and sets a one-time watch on it. */
function watchController(draft: Draft): void {
  sendToZooKeeper(draft, (session) => ({ kind: "exists", session, path: controllerPath, watch: true }));
}

/** Handles a change of /controller: reads the znode and watches it again (ControllerChangeHandler). */
export function onControllerWatch(draft: Draft, change: string): void {
  if (draft.controller !== null || !draft.registered) return;
  if (change === "deleted") {
    draft.knownController = null;
    changeRole(draft, "LOOKING", "controller-lost");
  }
  watchController(draft);
}

/**
 * Accepts the owner of /controller as the controller. If the znode does not exist, tries to create it
 * (KafkaController.elect).
 */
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
  const path = controllerPath;
  sendToZooKeeper(draft, (session) => ({
    kind: "create",
    session,
    path,
    data: `${sid}`,
    ephemeral: true,
    sequential: false,
  }));
}

function follow(draft: Draft, { owner }: Znode): void {
  draft.knownController = owner;
  changeRole(draft, "FOLLOWING", "controller-known");
  if (draft.shutdown?.isWaitingToRetry === false) requestControlledShutdown(draft);
}

/**
 * Handles the reply to creating /controller (KafkaController.elect). The winner goes on to read /controller_epoch. A
 * loser accepts the winner as controller.
 */
export function onControllerCreateReply(draft: Draft, reply: Extract<Reply, { kind: "created" | "failed" }>): void {
  const { sid } = draft;
  if (reply.kind === "created") {
    sendToZooKeeper(draft, (session) => ({ kind: "exists", session, path: controllerEpochPath, watch: false }));
    return;
  }
  emitEvent(draft, { type: "controller", sid, change: "lost-race", epoch: null, winner: reply.znode?.owner ?? null });
  if (reply.znode !== null) follow(draft, reply.znode);
}

/** Increments /controller_epoch, unless another broker changes it first (KafkaController.incrementControllerEpoch). */
export function onEpochRead(draft: Draft, znode: Znode | null): void {
  if (znode === null) return;
  const { path, version } = znode;
  sendToZooKeeper(draft, (session) => ({ kind: "set", session, path, data: String(Number(znode.data) + 1), version }));
}

/**
 * Handles the reply to incrementing /controller_epoch. On success, the broker becomes the controller. If another broker
 * incremented the epoch first, this broker deletes its /controller znode.
 */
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

/**
 * Handles the expiry of a broker's ZooKeeper session. The broker resigns if it was the controller, and must register
 * again. It keeps leading or following its partitions.
 */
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
