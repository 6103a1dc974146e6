/** A broker that shuts down in order (KafkaServer.controlledShutdown, doControlledShutdown). */
import { ask, become, type Draft, tell } from "./model/state.ts";

/** So often it asks, and so long it waits after each answer that will not do (controlled.shutdown.max.retries, .retry.backoff.ms). */
const attempts = 3;
const retryMs = 5000;

/** The controller is to find other leaders first. */
export function askToLeave(draft: Draft): void {
  draft.leaving = { failed: 0, remaining: [], ...draft.leaving, waits: false };
  if (draft.active === null) waitToLeave(draft, ledWithOthers(draft));
  else draft.effects.push({ kind: "send", to: draft.active, message: { kind: "ControlledShutdown" } });
}

/** It goes when others lead all that it led; of `remaining` nobody else is in sync. */
export function leaveAnswered(draft: Draft, remaining: readonly string[]): void {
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
  draft.effects.push({ kind: "timer", name: leaveTimer, ms: retryMs, awaited: true });
}

export const leaveTimer = "shut-down";

/** It has waited: it asks again, or goes as it is after the last attempt. */
export function leaveAgain(draft: Draft): void {
  if (draft.leaving === null) return;
  if (draft.leaving.failed < attempts) askToLeave(draft);
  else leave(draft, draft.leaving.remaining);
}

/** It closes its session, and its znodes go at once. */
function leave(draft: Draft, remaining: readonly string[]): void {
  const { sid, controller } = draft;
  tell(draft, { type: "left", sid, remaining });
  if (controller !== null) {
    tell(draft, { type: "controller", sid, change: "resigned", epoch: controller.epoch, reason: "shut-down" });
  }
  stop(draft, "shut-down");
}

/** Its process ends, and with it its session (KafkaServer.shutdown). */
export function stop(draft: Draft, reason: "shut-down" | "already-registered"): void {
  ask(draft, (session) => ({ kind: "close", session }));
  for (const name of ["ping", "silent", "fetch", leaveTimer]) draft.effects.push({ kind: "cancel", name });
  draft.controller = null;
  draft.active = null;
  become(draft, "DOWN", reason);
}
