/** The follower's side of replication (ReplicaFetcherThread). */

import {
  type AnnouncedPartition,
  type Broker,
  type Draft,
  emitEvent,
  type KafkaEffect,
  type PartitionFetchRequest,
  type PartitionFetchResponse,
  type Replica,
} from "./model.ts";
import { appendBatch, endOfEpoch, lastEpoch, truncateLog } from "./replica-log.ts";

/** The default of replica.fetch.wait.max.ms. */
export const fetchIntervalMs = 500;

/** Follows Partition.makeFollower. */
export function makeFollower(replica: Replica, { leader, leaderEpoch }: AnnouncedPartition): Replica {
  return { ...replica, leader, epoch: leaderEpoch, led: null, waiting: leader !== null };
}

function fetchRequestFor(partition: string, { log, epoch }: Replica): PartitionFetchRequest {
  return { partition, epoch, offset: log.end, last: lastEpoch(log) };
}

/** Fetches for the replicas that are `waiting`. `names` is null for all partitions. */
export function sendFetches(draft: Draft, names: ReadonlySet<string> | null): void {
  draft.effects.push(...buildFetches(draft, names, false));
}

/** Returns the periodic fetch requests, which also tell every leader that this follower is alive. */
export function repeatFetches(broker: Broker): readonly KafkaEffect[] {
  return buildFetches(broker, null, true);
}

function buildFetches(
  { replicas, sid }: Pick<Broker, "replicas" | "sid">,
  names: ReadonlySet<string> | null,
  isPeriodic: boolean,
): KafkaEffect[] {
  const effects: KafkaEffect[] = [];
  const byLeader = new Map<number, PartitionFetchRequest[]>();
  for (const [name, replica] of replicas) {
    const { leader, waiting } = replica;
    if (leader === null || leader === sid) continue;
    const list = byLeader.get(leader) ?? [];
    if (waiting && (names?.has(name) ?? true)) list.push(fetchRequestFor(name, replica));
    byLeader.set(leader, list);
  }
  for (const [leader, partitions] of byLeader) {
    if (!isPeriodic && partitions.length === 0) continue;
    const message = { kind: "Fetch", partitions } as const;
    effects.push({ kind: "send", to: leader, message, ...(isPeriodic && { heartbeat: true }) });
  }
  if (byLeader.size > 0) effects.push({ kind: "timer", name: "fetch", ms: fetchIntervalMs });
  return effects;
}

export function onFetchResponse(draft: Draft, from: number, parts: readonly PartitionFetchResponse[]): void {
  const replicas = new Map(draft.replicas);
  const toFetchAgain = new Set<string>();
  for (const part of parts) {
    const replica = replicas.get(part.partition);
    if (replica?.leader !== from || replica.epoch !== part.epoch) continue;
    const next = applyFetchResponse(draft, replica, part);
    if (next.waiting) toFetchAgain.add(part.partition);
    replicas.set(part.partition, next);
  }
  draft.replicas = replicas;
  if (toFetchAgain.size > 0) sendFetches(draft, toFetchAgain);
}

function applyFetchResponse(
  draft: Draft,
  replica: Replica,
  { partition, records, highWatermark, diverging }: PartitionFetchResponse,
): Replica {
  const { log, epoch } = replica;
  if (diverging) {
    const own = endOfEpoch(log, diverging.epoch);
    const end = Math.min(own.end, diverging.end);
    const truncatedLog = truncateLog(log, end);
    emitEvent(draft, {
      type: "records",
      sid: draft.sid,
      change: "truncated",
      partition,
      from: end,
      to: log.end,
      epoch,
    });
    return { ...replica, log: truncatedLog, highWatermark: Math.min(replica.highWatermark, end), waiting: true };
  }
  const fits = records !== undefined && records.from === log.end;
  const grown = fits ? appendBatch(log, records) : log;
  const newHighWatermark = Math.max(replica.highWatermark, Math.min(highWatermark, grown.end));
  return { ...replica, log: grown, highWatermark: newHighWatermark, waiting: fits };
}

/** Fetch requests to `sid` are lost, so they are marked to be sent again. */
export function onLeaderDisconnected(draft: Draft, sid: number): void {
  const replicas = [...draft.replicas].map(
    ([name, replica]) => [name, replica.leader === sid ? { ...replica, waiting: true } : replica] as const,
  );
  draft.replicas = new Map(replicas);
}
