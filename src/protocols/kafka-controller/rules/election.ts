/**
 * The race for /controller (KafkaController.elect, before it ZookeeperLeaderElector). As up to Kafka 2.0 the winner
 * creates the znode and then raises /controller_epoch, if it is still as it read it; from 2.1 on both are one transaction.
 */
import type { Reply, Znode } from "../../znodes/rules/messages.ts";
import { ShardedMap } from "../../znodes/rules/sharded-map.ts";
import { requestControlledShutdown, stopBroker } from "./controlled-shutdown.ts";
import { addTask } from "./controller.ts";
import { changeRole, type Draft, emitEvent, sendToZooKeeper } from "./model/state.ts";
import { brokerPath, controllerEpochPath, controllerPath } from "./model/znodes.ts";

/** A session is new: nothing of an earlier one is left. */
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
 * ZooKeeper answered about /brokers/ids/<sid>. Where an earlier session of this broker still holds it, the start fails, and
 * the process ends (0.9 to 1.0: ZkUtils.registerBrokerInZk; 1.1 to 3.9: KafkaZkClient.CheckedEphemeral.getAfterNodeExists;
 * KafkaServer.startup). Kafka 0.8 waited, and tried again.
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

/** Reads /controller, and sets the watch that fires once. */
function watchController(draft: Draft): void {
  sendToZooKeeper(draft, (session) => ({ kind: "exists", session, path: controllerPath, watch: true }));
}

/** The watch on /controller fires once, and is set again (ControllerChangeHandler). */
export function onControllerWatch(draft: Draft, change: string): void {
  if (draft.controller !== null || !draft.registered) return;
  if (change === "deleted") {
    draft.active = null;
    changeRole(draft, "LOOKING", "controller-lost");
  }
  watchController(draft);
}

/** Nobody has /controller: it tries to create it (KafkaController.elect). Else it follows whoever has. */
export function onControllerRead(draft: Draft, znode: Znode | null): void {
  if (draft.controller !== null) return;
  const { sid } = draft;
  if (znode !== null) {
    if (znode.session !== draft.client.session) follow(draft, znode);
    return;
  }
  draft.active = null;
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
  draft.active = owner;
  changeRole(draft, "FOLLOWING", "controller-known");
  if (draft.leaving?.waits === false) requestControlledShutdown(draft);
}

/** ZooKeeper has created /controller for it, or another broker was first (KafkaController.elect). */
export function onControllerCreateReply(draft: Draft, reply: Extract<Reply, { kind: "created" | "failed" }>): void {
  const { sid } = draft;
  if (reply.kind === "created") {
    sendToZooKeeper(draft, (session) => ({ kind: "exists", session, path: controllerEpochPath, watch: false }));
    return;
  }
  emitEvent(draft, { type: "controller", sid, change: "lost-race", epoch: null, winner: reply.znode?.owner ?? null });
  if (reply.znode !== null) follow(draft, reply.znode);
}

/**
 * It writes the epoch after the one it has read, if nobody else does so first (KafkaController.incrementControllerEpoch).
 */
export function onEpochRead(draft: Draft, znode: Znode | null): void {
  if (znode === null) return;
  const { path, version } = znode;
  sendToZooKeeper(draft, (session) => ({ kind: "set", session, path, data: String(Number(znode.data) + 1), version }));
}

/** It is the controller from now on; where another has raised the epoch in between, it gives /controller up again. */
export function onEpochRaised(draft: Draft, reply: Extract<Reply, { kind: "done" | "failed" }>): void {
  const { sid } = draft;
  if (reply.kind === "failed" || reply.znode === null) {
    sendToZooKeeper(draft, (session) => ({ kind: "delete", session, path: controllerPath }));
    emitEvent(draft, { type: "controller", sid, change: "resigned", epoch: null, reason: "epoch-raised" });
    watchController(draft);
    return;
  }
  const epoch = Number(reply.znode.data);
  const nothing = { live: new Map(), leaving: new Set<number>(), partitions: ShardedMap.empty };
  draft.controller = { epoch, ...nothing, tasks: [], work: null };
  draft.active = sid;
  emitEvent(draft, { type: "controller", sid, change: "elected", epoch });
  changeRole(draft, "LEADING", "elected");
  addTask(draft, { kind: "failover" });
}

/** The session is gone, and with it /controller, if it had that. */
export function onSessionLost(draft: Draft): void {
  const { sid, controller } = draft;
  if (controller !== null) {
    const { epoch } = controller;
    emitEvent(draft, { type: "controller", sid, change: "resigned", epoch, reason: "session-expired" });
  }
  draft.controller = null;
  draft.registered = false;
  draft.active = null;
  draft.writers = ShardedMap.empty;
  changeRole(draft, "LOOKING", "session-expired");
}
