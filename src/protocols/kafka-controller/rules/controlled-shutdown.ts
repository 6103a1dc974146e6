/** A broker that shuts down in order (KafkaServer.controlledShutdown, doControlledShutdown). */
import { changeRole, type Draft, emitEvent, sendToZooKeeper } from "./model/state.ts";

/** So often it asks, and so long it waits after each answer that will not do (controlled.shutdown.max.retries, .retry.backoff.ms). */
const attempts = 3;
const retryMs = 5000;

/** The controller is to find other leaders first. */
export function requestControlledShutdown(draft: Draft): void {
  draft.leaving = { failed: 0, remaining: [], ...draft.leaving, waits: false };
  if (draft.active === null) waitToLeave(draft, ledWithOthers(draft));
  else draft.effects.push({ kind: "send", to: draft.active, message: { kind: "ControlledShutdown" } });
}

/** It goes when others lead all that it led; of `remaining` nobody else is in sync. */
export function onShutdownReply(draft: Draft, remaining: readonly string[]): void {
  if (draft.leaving === null) return;
  if (remaining.length === 0) leave(draft, []);
  else waitToLeave(draft, remaining);
}

/** Partitions that it leads and another could. */
function ledWithOthers({ replicas }: Draft): string[] {
  return [...replicas].flatMap(([name, { led }]) => (led !== null && led.replicas.length > 1 ? [name] : []));
}

function waitToLeave(draft: Draft, remaining: readonly string[]): void {
  draft.leaving = { failed: (draft.leaving?.failed ?? 0) + 1, remaining, waits: true };
  draft.effects.push({ kind: "timer", name: shutdownTimer, ms: retryMs, awaited: true });
}

export const shutdownTimer = "shut-down";

/** It has waited: it asks again, or goes as it is after the last attempt. */
export function retryControlledShutdown(draft: Draft): void {
  if (draft.leaving === null) return;
  if (draft.leaving.failed < attempts) requestControlledShutdown(draft);
  else leave(draft, draft.leaving.remaining);
}

/** It closes its session, and its znodes go at once. */
function leave(draft: Draft, remaining: readonly string[]): void {
  const { sid, controller } = draft;
  emitEvent(draft, { type: "left", sid, remaining });
  if (controller !== null) {
    emitEvent(draft, { type: "controller", sid, change: "resigned", epoch: controller.epoch, reason: "shut-down" });
  }
  stopBroker(draft, "shut-down");
}

/** Its process ends, and with it its session (KafkaServer.shutdown). */
export function stopBroker(draft: Draft, reason: "shut-down" | "already-registered"): void {
  sendToZooKeeper(draft, (session) => ({ kind: "close", session }));
  for (const name of ["ping", "silent", "fetch", shutdownTimer]) draft.effects.push({ kind: "cancel", name });
  draft.controller = null;
  draft.active = null;
  changeRole(draft, "DOWN", reason);
}
