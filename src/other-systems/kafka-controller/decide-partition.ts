import type { PartitionChangeReason, PartitionKeptReason } from "./events.ts";
import type { Controller, Decision, Task } from "./model.ts";
import {
  type Choice,
  type Selector,
  selectControlledShutdown,
  selectNoOp,
  selectOffline,
  selectPreferred,
  selectReassigned,
  withoutReplicas,
} from "./selectors.ts";
import type { StoredPartition } from "./znodes.ts";

/** Follows PartitionStateMachine. Returns null if `task` does not affect the partition. */
export function decidePartitionState(
  controller: Controller,
  task: Task,
  name: string,
  stored: StoredPartition,
  unclean: boolean,
): Decision | null {
  const live = new Set(controller.live.keys());
  switch (task.kind) {
    case "preferred":
      return applyChoice(controller, stored, "preferred-replica", selectPreferred(stored, live), "preferred");
    case "reassign":
      return decideReassignment(controller, stored, task.targets[name] ?? stored.replicas, live);
    case "moving":
      return stored.target ? decideReassignment(controller, stored, stored.target, live) : null;
    case "shut-down":
      return decideShutdown(controller, stored, live, task.broker);
    case "failover":
    case "brokers":
    case "gone":
    case "back":
      return decideOnline(controller, stored, live, unclean);
  }
}

function withChange(
  controller: Controller,
  stored: StoredPartition,
  change: Partial<StoredPartition>,
): StoredPartition {
  return { ...stored, ...change, leaderEpoch: stored.leaderEpoch + 1, controllerEpoch: controller.epoch };
}

function applyChoice(
  controller: Controller,
  stored: StoredPartition,
  selector: Selector,
  choice: Choice<PartitionKeptReason>,
  reason: PartitionChangeReason,
): Decision {
  if ("none" in choice) return { kept: selector, reason: choice.none };
  return { next: withChange(controller, stored, { leader: choice.leader, isr: choice.isr }), selector, reason };
}

/** After brokers have joined or left. Without a live leader, a new one is chosen, or the partition goes offline. */
function decideOnline(
  controller: Controller,
  stored: StoredPartition,
  live: ReadonlySet<number>,
  unclean: boolean,
): Decision {
  const gone = stored.replicas.filter((sid) => !live.has(sid));
  const current = selectNoOp(stored);
  if (!("none" in current) && live.has(current.leader)) {
    const { leader, isr } = withoutReplicas(stored, gone);
    if (isr.length === stored.isr.length) return { kept: "no-op", reason: "leader-live" };
    return { next: withChange(controller, stored, { leader, isr }), selector: null, reason: "replica-gone" };
  }
  const choice = selectOffline(stored, live, unclean);
  if (!("none" in choice)) {
    return applyChoice(controller, stored, "offline", choice, choice.unclean ? "unclean" : "in-sync");
  }
  const { leader, isr } = withoutReplicas(stored, gone);
  if (leader === stored.leader && isr.length === stored.isr.length) return { kept: "offline", reason: choice.none };
  return { next: withChange(controller, stored, { leader, isr }), selector: "offline", reason: choice.none };
}

/** Follows KafkaController.onPartitionReassignment. The old replicas stay until all of `target` are in sync. */
function decideReassignment(
  controller: Controller,
  stored: StoredPartition,
  target: readonly number[],
  live: ReadonlySet<number>,
): Decision | null {
  if (!target.every((sid) => stored.isr.includes(sid))) {
    if (stored.target && String(stored.target) === String(target)) return null;
    const replicas = [...target, ...stored.replicas.filter((sid) => !target.includes(sid))];
    return { next: withChange(controller, stored, { replicas, target }), selector: null, reason: "reassigning" };
  }
  const { target: _, ...settled } = stored;
  const isr = stored.isr.filter((sid) => target.includes(sid));
  const stays = stored.leader !== null && target.includes(stored.leader) && live.has(stored.leader);
  const choice = stays ? selectNoOp(stored) : selectReassigned(stored, target, live);
  if ("none" in choice) return { kept: "reassigned", reason: "no-target-in-sync" };
  const next = withChange(controller, settled, { replicas: target, isr, leader: choice.leader });
  return { next, selector: stays ? "no-op" : "reassigned", reason: "reassigned" };
}

/** Follows KafkaController.doControlledShutdown. */
function decideShutdown(
  controller: Controller,
  stored: StoredPartition,
  live: ReadonlySet<number>,
  broker: number,
): Decision | null {
  if (stored.replicas.length < 2) return null;
  if (stored.leader === broker) {
    const choice = selectControlledShutdown(stored, live, controller.leaving);
    return applyChoice(controller, stored, "controlled-shutdown", choice, "shutting-down");
  }
  const { isr } = withoutReplicas(stored, [broker]);
  if (isr.length === stored.isr.length) return null;
  return { next: withChange(controller, stored, { isr }), selector: null, reason: "shutting-down" };
}
