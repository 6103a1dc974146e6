/** How a broker handles the controller's RPCs (ReplicaManager.becomeLeaderOrFollower, stopReplicas). */

import { makeFollower, sendFetches } from "./follower.ts";
import { type AnnouncedPartition, type ControllerRpc, type Draft, emitEvent, type Replica } from "./model.ts";
import { makeLeader } from "./partition-leader.ts";
import { logOf } from "./replica-log.ts";

const emptyReplica: Replica = { log: logOf(0), highWatermark: 0, leader: null, epoch: -1, waiting: false, led: null };

/** Rejects the RPC if the broker has seen a higher controller epoch (STALE_CONTROLLER_EPOCH). */
export function onControllerRpc(draft: Draft, from: number, rpc: ControllerRpc): void {
  const { sid, epoch: current } = draft;
  const { controllerEpoch: epoch, kind } = rpc;
  if (epoch < current) {
    emitEvent(draft, { type: "fenced", sid, from, rpc: kind, epoch, current });
    draft.effects.push({
      kind: "send",
      to: from,
      message: { kind: "StaleControllerEpoch", rpc: kind, epoch: current },
    });
    return;
  }
  draft.epoch = epoch;
  if (kind === "UpdateMetadata") {
    emitEvent(draft, { type: "accepted", sid, from, rpc: kind, epoch, leads: 0, follows: 0 });
    return;
  }
  const roleCounts = kind === "LeaderAndIsr" ? applyLeaderAndIsr(draft, rpc.partitions) : applyStopReplica(draft, rpc);
  emitEvent(draft, { type: "accepted", sid, from, rpc: kind, epoch, ...roleCounts });
  if (draft.shutdown === null) sendFetches(draft, null);
}

function applyLeaderAndIsr(
  draft: Draft,
  partitions: readonly AnnouncedPartition[],
): { leads: number; follows: number } {
  const replicas = new Map(draft.replicas);
  let leads = 0;
  let follows = 0;
  for (const announced of partitions) {
    const replica = replicas.get(announced.partition) ?? emptyReplica;
    if (announced.leaderEpoch <= replica.epoch) continue;
    if (announced.leader === draft.sid) {
      replicas.set(announced.partition, makeLeader(draft, replica, announced));
      leads++;
    } else {
      replicas.set(announced.partition, makeFollower(replica, announced));
      follows++;
    }
  }
  draft.replicas = replicas;
  return { leads, follows };
}

function applyStopReplica(draft: Draft, { partitions, remove }: Extract<ControllerRpc, { kind: "StopReplica" }>) {
  const replicas = new Map(draft.replicas);
  for (const partition of partitions) {
    const replica = replicas.get(partition);
    if (remove) replicas.delete(partition);
    else if (replica) replicas.set(partition, { ...replica, leader: null, led: null, waiting: false });
  }
  draft.replicas = replicas;
  return { leads: 0, follows: 0 };
}
