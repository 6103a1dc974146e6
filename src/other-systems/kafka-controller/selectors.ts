/**
 * The rules that pick a partition's leader: the PartitionLeaderSelector classes of Kafka 1.0, which later became
 * PartitionLeaderElectionAlgorithms. Kafka 0.8.1 differs: it tries the replicas in the order of the in-sync list.
 */

export interface PartitionState {
  /** Preferred leader first. */
  readonly replicas: readonly number[];
  /** A replica that catches up is added at the end. */
  readonly isr: readonly number[];
  /** Null if the partition is offline. */
  readonly leader: number | null;
}

export type Selector = "offline" | "reassigned" | "preferred-replica" | "controlled-shutdown" | "no-op";

export type Choice<Why extends string> =
  { readonly leader: number; readonly isr: readonly number[]; readonly unclean?: true } | { readonly none: Why };

type Live = ReadonlySet<number>;

/** OfflinePartitionLeaderSelector. With `unclean`, an out-of-sync replica leads as a last resort. */
export function selectOffline(
  { replicas, isr }: PartitionState,
  live: Live,
  unclean: boolean,
): Choice<"no-replica-live" | "no-isr-live"> {
  const inSync = isr.filter((sid) => live.has(sid));
  const leader = replicas.find((sid) => inSync.includes(sid));
  if (leader !== undefined) return { leader, isr: inSync };
  const stale = replicas.find((sid) => live.has(sid));
  if (stale === undefined) return { none: "no-replica-live" };
  return unclean ? { leader: stale, isr: [stale], unclean: true } : { none: "no-isr-live" };
}

/** ReassignedPartitionLeaderSelector. */
export function selectReassigned(
  { isr }: PartitionState,
  target: readonly number[],
  live: Live,
): Choice<"no-target-in-sync"> {
  const leader = target.find((sid) => live.has(sid) && isr.includes(sid));
  return leader === undefined ? { none: "no-target-in-sync" } : { leader, isr };
}

/** PreferredReplicaPartitionLeaderSelector. */
export function selectPreferred(
  { replicas, isr, leader }: PartitionState,
  live: Live,
): Choice<"leads-already" | "not-live" | "not-in-sync"> {
  const preferred = replicas[0];
  if (preferred === undefined || !live.has(preferred)) return { none: "not-live" };
  if (preferred === leader) return { none: "leads-already" };
  return isr.includes(preferred) ? { leader: preferred, isr } : { none: "not-in-sync" };
}

/** ControlledShutdownLeaderSelector. */
export function selectControlledShutdown(
  { replicas, isr }: PartitionState,
  live: Live,
  leaving: ReadonlySet<number>,
): Choice<"no-other-in-sync"> {
  const left = isr.filter((sid) => !leaving.has(sid));
  const leader = replicas.find((sid) => live.has(sid) && left.includes(sid));
  return leader === undefined ? { none: "no-other-in-sync" } : { leader, isr: left };
}

/** NoOpLeaderSelector. */
export function selectNoOp({ leader, isr }: PartitionState): Choice<"offline"> {
  return leader === null ? { none: "offline" } : { leader, isr };
}

/**
 * The last in-sync replica is never removed, so that it can lead when it returns
 * (ReplicaStateMachine.removeReplicasFromIsr, since Kafka 1.1). Kafka removes one broker at a time from all partitions,
 * so equal lists keep the same broker. It takes the brokers in the order of a hash table; the model takes them by sid.
 */
export function withoutReplicas<P extends PartitionState>(partition: P, gone: readonly number[]): P {
  if (gone.length === 0) return partition;
  let { isr, leader } = partition;
  for (const sid of gone.toSorted((a, b) => a - b)) {
    if (isr.length > 1) isr = isr.filter((other) => other !== sid);
    if (leader === sid) leader = null;
  }
  return { ...partition, isr, leader };
}
