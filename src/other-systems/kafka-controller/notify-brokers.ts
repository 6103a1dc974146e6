/** The controller's RPCs to the brokers (ControllerChannelManager, ControllerBrokerRequestBatch). */

import type { ActiveTask, AnnouncedPartition, Controller, ControllerRpc, Draft } from "./model.ts";
import { statePath } from "./znodes.ts";

/**
 * Every broker gets UpdateMetadata, and those that host a changed partition also get LeaderAndIsr. A new broker is sent
 * the unchanged partitions too. A new controller sends all partitions to all brokers.
 */
export function notifyBrokers(draft: Draft, controller: Controller, work: ActiveTask): void {
  const { task, changed } = work;
  const names = draft.options.partitions.map(({ name }) => name).filter((name) => controller.partitions.get(name));
  const announced = new Map(names.map((name) => [name, announcedPartition(controller, name)] as const));
  const changedNames = new Set(changed);
  const liveChanged = task.kind === "failover" || task.kind === "back" || task.kind === "gone";
  for (const broker of [...controller.live.keys()]) {
    const needsAllPartitions = task.kind === "failover" || (task.kind === "back" && task.brokers.has(broker));
    const partitions = [...announced.values()].filter(
      ({ partition }) => needsAllPartitions || changedNames.has(partition),
    );
    sendStopReplica(draft, controller, broker, work);
    const isShuttingDown = controller.leaving.has(broker);
    const hosted = partitions.filter(
      ({ partition, replicas }) =>
        replicas.includes(broker) && (!isShuttingDown || previousLeaderOf(work, partition) === broker),
    );
    if (hosted.length > 0) {
      send(draft, broker, { kind: "LeaderAndIsr", controllerEpoch: controller.epoch, partitions: hosted });
    }
    if (partitions.length > 0 || liveChanged) {
      const leaders = partitions.map(({ partition, leader }) => ({ partition, leader }));
      const live = [...controller.live.keys()];
      send(draft, broker, { kind: "UpdateMetadata", controllerEpoch: controller.epoch, live, partitions: leaders });
    }
  }
  if (task.kind === "shut-down") answerShutDown(draft, controller, task.broker);
}

/** Returns null if the partition had no leader, and undefined if the task did not update it. */
function previousLeaderOf({ asked }: ActiveTask, partition: string): number | null | undefined {
  return asked.get(statePath(partition))?.previous.leader;
}

/** A broker deletes a partition that has moved away, but keeps its data when it shuts down (doControlledShutdown). */
function sendStopReplica(draft: Draft, controller: Controller, broker: number, work: ActiveTask): void {
  const { task, dropped } = work;
  const { epoch: controllerEpoch, partitions } = controller;
  const removed = dropped.filter(({ brokers }) => brokers.includes(broker)).map(({ partition }) => partition);
  if (removed.length > 0)
    send(draft, broker, { kind: "StopReplica", controllerEpoch, partitions: removed, remove: true });
  if (task.kind !== "shut-down" || task.broker !== broker) return;
  const followed = draft.options.partitions
    .map(({ name }) => name)
    .filter((name) => {
      const { replicas = [], leader = null } = partitions.get(name) ?? {};
      return (
        replicas.length > 1 && replicas.includes(broker) && ![leader, previousLeaderOf(work, name)].includes(broker)
      );
    });
  if (followed.length > 0) {
    send(draft, broker, { kind: "StopReplica", controllerEpoch, partitions: followed, remove: false });
  }
}

/** Replies with the replicated partitions that the broker still leads (KafkaController.doControlledShutdown). */
function answerShutDown(draft: Draft, controller: Controller, broker: number): void {
  const remaining = draft.options.partitions
    .map(({ name }) => name)
    .filter((name) => {
      const { leader = null, replicas = [] } = controller.partitions.get(name) ?? {};
      return leader === broker && replicas.length > 1;
    });
  send(draft, broker, { kind: "ControlledShutdownResponse", remaining });
}

function announcedPartition({ partitions }: Controller, partition: string): AnnouncedPartition {
  const stored = partitions.get(partition);
  if (stored === undefined) throw new Error(`no partition ${partition}`);
  const { leader, leaderEpoch, isr, replicas, version, controllerEpoch, target } = stored;
  return { partition, leader, leaderEpoch, isr, replicas, version, controllerEpoch, target: target ?? null };
}

function send(
  draft: Draft,
  to: number,
  message: ControllerRpc | { kind: "ControlledShutdownResponse"; remaining: string[] },
) {
  draft.effects.push({ kind: "send", to, message });
}
