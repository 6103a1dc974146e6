/** KafkaServer.controlledShutdown and doControlledShutdown. */
import { changeRole, type Draft, emitEvent, sendToZooKeeper } from "./model.ts";

/** controlled.shutdown.max.retries */
const maxShutdownAttempts = 3;
const retryMs = 5000;

/** Asks the controller to find new leaders for the broker's partitions. */
export function requestControlledShutdown(draft: Draft): void {
  draft.shutdown = { failed: 0, remaining: [], ...draft.shutdown, isWaitingToRetry: false };
  if (draft.knownController === null) scheduleShutdownRetry(draft, ledReplicatedPartitions(draft));
  else draft.effects.push({ kind: "send", to: draft.knownController, message: { kind: "ControlledShutdown" } });
}

/** `remaining` lists the partitions that the broker still leads, because no other replica is in sync. */
export function onShutdownReply(draft: Draft, remaining: readonly string[]): void {
  if (draft.shutdown === null) return;
  if (remaining.length === 0) completeShutdown(draft, []);
  else scheduleShutdownRetry(draft, remaining);
}

function ledReplicatedPartitions({ replicas }: Draft): string[] {
  return [...replicas].flatMap(([name, { led }]) => (led !== null && led.replicas.length > 1 ? [name] : []));
}

function scheduleShutdownRetry(draft: Draft, remaining: readonly string[]): void {
  draft.shutdown = { failed: (draft.shutdown?.failed ?? 0) + 1, remaining, isWaitingToRetry: true };
  draft.effects.push({ kind: "timer", name: shutdownTimer, ms: retryMs, awaited: true });
}

export const shutdownTimer = "shut-down";

export function retryControlledShutdown(draft: Draft): void {
  if (draft.shutdown === null) return;
  if (draft.shutdown.failed < maxShutdownAttempts) requestControlledShutdown(draft);
  else completeShutdown(draft, draft.shutdown.remaining);
}

function completeShutdown(draft: Draft, remaining: readonly string[]): void {
  const { sid, controller } = draft;
  emitEvent(draft, { type: "left", sid, remaining });
  if (controller !== null) {
    emitEvent(draft, { type: "controller", sid, change: "resigned", epoch: controller.epoch, reason: "shut-down" });
  }
  stopBroker(draft, "shut-down");
}

/** Follows KafkaServer.shutdown. Closing the session deletes the broker's znodes at once. */
export function stopBroker(draft: Draft, reason: "shut-down" | "already-registered"): void {
  sendToZooKeeper(draft, (session) => ({ kind: "close", session }));
  for (const name of ["ping", "silent", "fetch", shutdownTimer]) draft.effects.push({ kind: "cancel", name });
  draft.controller = null;
  draft.knownController = null;
  changeRole(draft, "DOWN", reason);
}
