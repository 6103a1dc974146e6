/** The paths and data formats of Kafka's znodes (kafka.zk.ZkData). */
import type { PartitionState } from "./selectors.ts";

export const controllerPath = "/controller";
export const controllerEpochPath = "/controller_epoch";
export const brokersPath = "/brokers/ids";
const topicsPath = "/brokers/topics/";
const stateSuffix = "/state";

export function brokerPath(sid: number): string {
  return `${brokersPath}/${sid}`;
}

export function statePath(partition: string): string {
  return topicsPath + partition + stateSuffix;
}

export function partitionOf(path: string): string | null {
  if (!path.startsWith(topicsPath) || !path.endsWith(stateSuffix)) return null;
  return path.slice(topicsPath.length, -stateSuffix.length);
}

export function brokerOf(path: string): number | null {
  return path.startsWith(`${brokersPath}/`) ? Number(path.slice(brokersPath.length + 1)) : null;
}

/** The contents of a partition's znode. Real Kafka stores `replicas` and `target` in other znodes. */
export interface StoredPartition extends PartitionState {
  readonly leaderEpoch: number;
  readonly controllerEpoch: number;
  /** The new replicas, while the partition is being reassigned. */
  readonly target?: readonly number[];
}

export function encodePartitionState(partition: StoredPartition): string {
  const { leader, isr, leaderEpoch, controllerEpoch, replicas, target } = partition;
  const written = { controller_epoch: controllerEpoch, leader: leader ?? -1, leader_epoch: leaderEpoch, isr, replicas };
  return JSON.stringify(target ? { ...written, target } : written);
}

export function decodePartitionState(data: string): StoredPartition {
  const {
    controller_epoch: controllerEpoch,
    leader,
    leader_epoch: leaderEpoch,
    isr,
    replicas,
    target,
  } = JSON.parse(data);
  const stored = { leader: leader === -1 ? null : leader, isr, replicas, leaderEpoch, controllerEpoch };
  return target ? { ...stored, target } : stored;
}
