/** The controlled shutdown of a broker (KafkaServer.controlledShutdown, doControlledShutdown). */
import { changeRole, type Draft, emitEvent, sendToZooKeeper } from "./model/broker-state.ts";

/**
 * Maximum number of shutdown requests that a Kafka broker sends to the controller (controlled.shutdown.max.retries).
 */
const maxShutdownAttempts = 3;
const retryMs = 5000;

/**
 * Starts a controlled shutdown: the broker asks the controller to find new leaders for its partitions. If there is no
 * controller, it waits and retries.
 */
export function requestControlledShutdown(draft: Draft): void {
  draft.shutdown = { failed: 0, remaining: [], ...draft.shutdown, isWaitingToRetry: false };
  if (draft.knownController === null) scheduleShutdownRetry(draft, ledReplicatedPartitions(draft));
  else draft.effects.push({ kind: "send", to: draft.knownController, message: { kind: "ControlledShutdown" } });
}

/**
 * Handles the Kafka controller's reply to a broker that wants to shut down. The broker stops if `remaining` is empty.
 * Otherwise, the broker repeats its request later, a limited number of times.
 *
 * @param remaining the partitions that this broker still leads because no other replica is in sync
 */
export function onShutdownReply(draft: Draft, remaining: readonly string[]): void {
  if (draft.shutdown === null) return;
  if (remaining.length === 0) completeShutdown(draft, []);
  else scheduleShutdownRetry(draft, remaining);
}

/** Returns the partitions that this broker leads, except those with only one replica. */
function ledReplicatedPartitions({ replicas }: Draft): string[] {
  return [...replicas].flatMap(([name, { led }]) => (led !== null && led.replicas.length > 1 ? [name] : []));
}

function scheduleShutdownRetry(draft: Draft, remaining: readonly string[]): void {
  draft.shutdown = { failed: (draft.shutdown?.failed ?? 0) + 1, remaining, isWaitingToRetry: true };
  draft.effects.push({ kind: "timer", name: shutdownTimer, ms: retryMs, awaited: true });
}

export const shutdownTimer = "shut-down";

/** Asks the controller again for permission to shut down. If all attempts are used up, the broker shuts down anyway. */
export function retryControlledShutdown(draft: Draft): void {
  if (draft.shutdown === null) return;
  if (draft.shutdown.failed < maxShutdownAttempts) requestControlledShutdown(draft);
  else completeShutdown(draft, draft.shutdown.remaining);
}

/** Completes the shutdown. The broker closes its session, which deletes its znodes immediately. */
function completeShutdown(draft: Draft, remaining: readonly string[]): void {
  const { sid, controller } = draft;
  emitEvent(draft, { type: "left", sid, remaining });
  if (controller !== null) {
    emitEvent(draft, { type: "controller", sid, change: "resigned", epoch: controller.epoch, reason: "shut-down" });
  }
  stopBroker(draft, "shut-down");
}

/** Ends the broker's process and closes its session (KafkaServer.shutdown). */
export function stopBroker(draft: Draft, reason: "shut-down" | "already-registered"): void {
  sendToZooKeeper(draft, (session) => ({ kind: "close", session }));
  for (const name of ["ping", "silent", "fetch", shutdownTimer]) draft.effects.push({ kind: "cancel", name });
  draft.controller = null;
  draft.knownController = null;
  changeRole(draft, "DOWN", reason);
}
