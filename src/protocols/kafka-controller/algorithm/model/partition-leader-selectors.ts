/**
 * This file implements the five rules (PartitionLeaderSelectors) that Kafka's controller uses to pick a partition's
 * leader in versions 0.8 to 1.0. The implementation follows 1.0. Version 0.8.1 differs: it tries replicas in ISR order
 * instead of assignment order. Later versions have the same rules in PartitionLeaderElectionAlgorithms.
 */

export interface PartitionState {
  /** The brokers that hold a replica of the partition, preferred leader first. */
  readonly replicas: readonly number[];
  /** The in-sync replicas, in the same order as `replicas`. */
  readonly isr: readonly number[];
  /** The sid of the partition's leader, or null if the partition is offline. */
  readonly leader: number | null;
}

export type Selector = "offline" | "reassigned" | "preferred-replica" | "controlled-shutdown" | "no-op";

/** The new leader and in-sync replicas, or the reason why no leader was chosen. */
export type Choice<Why extends string> =
  | { readonly leader: number; readonly isr: readonly number[]; readonly unclean?: true }
  | { readonly none: Why };

type Live = ReadonlySet<number>;

/**
 * Selects a new leader after the old one failed: the first assigned replica that is live and in sync. If there is none
 * and `unclean` is true, it selects the first live replica. That replica becomes the only one in sync, and any records
 * that it lacks are lost (OfflinePartitionLeaderSelector).
 */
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

/** Selects the first target replica that is live and in sync (ReassignedPartitionLeaderSelector). */
export function selectReassigned(
  { isr }: PartitionState,
  target: readonly number[],
  live: Live,
): Choice<"no-target-in-sync"> {
  const leader = target.find((sid) => live.has(sid) && isr.includes(sid));
  return leader === undefined ? { none: "no-target-in-sync" } : { leader, isr };
}

/**
 * Selects the first assigned replica if it is live, in sync and not already the leader
 * (PreferredReplicaPartitionLeaderSelector).
 */
export function selectPreferred(
  { replicas, isr, leader }: PartitionState,
  live: Live,
): Choice<"leads-already" | "not-live" | "not-in-sync"> {
  const preferred = replicas[0];
  if (preferred === undefined || !live.has(preferred)) return { none: "not-live" };
  if (preferred === leader) return { none: "leads-already" };
  return isr.includes(preferred) ? { leader: preferred, isr } : { none: "not-in-sync" };
}

/**
 * Selects the first assigned replica that is live, in sync and not shutting down. Brokers that are shutting down are
 * removed from the ISR (ControlledShutdownLeaderSelector).
 */
export function selectControlledShutdown(
  { replicas, isr }: PartitionState,
  live: Live,
  leaving: ReadonlySet<number>,
): Choice<"no-other-in-sync"> {
  const left = isr.filter((sid) => !leaving.has(sid));
  const leader = replicas.find((sid) => live.has(sid) && left.includes(sid));
  return leader === undefined ? { none: "no-other-in-sync" } : { leader, isr: left };
}

/**
 * Leaves a partition's leader and in-sync replicas unchanged. This is Kafka's NoOpLeaderSelector, a default that Kafka
 * never uses for an election.
 */
export function selectNoOp({ leader, isr }: PartitionState): Choice<"offline"> {
  return leader === null ? { none: "offline" } : { leader, isr };
}

/**
 * Removes the dead brokers `gone` from a partition's in-sync replicas, and clears the leader if it is among them. The
 * last in-sync replica is never removed, so that it can lead again when it returns
 * (ReplicaStateMachine.removeReplicasFromIsr, since 1.1).
 */
export function withoutReplicas<P extends PartitionState>(partition: P, gone: readonly number[]): P {
  if (gone.length === 0) return partition;
  let { isr, leader } = partition;
  for (const sid of partition.replicas) {
    if (!gone.includes(sid)) continue;
    if (isr.length > 1) isr = isr.filter((other) => other !== sid);
    if (leader === sid) leader = null;
  }
  return { ...partition, isr, leader };
}
