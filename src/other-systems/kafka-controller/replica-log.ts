/** Simulated records have no content, only an offset and a leader epoch (LeaderEpochFileCache, since Kafka 0.11). */

/** `from` is the offset of the epoch's first record. */
interface EpochStart {
  readonly epoch: number;
  readonly from: number;
}

export interface ReplicaLog {
  /** Offset of the next record (log end offset). */
  readonly end: number;
  /** In ascending order. */
  readonly epochs: readonly EpochStart[];
}

export function logOf(count: number): ReplicaLog {
  return { end: count, epochs: count > 0 ? [{ epoch: 0, from: 0 }] : [] };
}

export function appendRecords({ end, epochs }: ReplicaLog, epoch: number, count: number): ReplicaLog {
  const begins = epochs.at(-1)?.epoch !== epoch;
  return { end: end + count, epochs: begins ? [...epochs, { epoch, from: end }] : epochs };
}

export function lastEpoch({ epochs }: ReplicaLog): number {
  return epochs.at(-1)?.epoch ?? -1;
}

export function truncateLog(log: ReplicaLog, end: number): ReplicaLog {
  return end >= log.end ? log : { end, epochs: log.epochs.filter(({ from }) => from < end) };
}

/** Follows endOffsetFor. If the log lacks that epoch, uses the nearest earlier one. */
export function endOfEpoch(
  { end, epochs }: ReplicaLog,
  epoch: number,
): { readonly epoch: number; readonly end: number } {
  let found = { epoch: -1, end: epochs[0]?.from ?? 0 };
  epochs.forEach((start, at) => {
    if (start.epoch <= epoch) found = { epoch: start.epoch, end: epochs[at + 1]?.from ?? end };
  });
  return found;
}

/** `from` is inclusive and `to` is exclusive. */
export interface Batch {
  readonly from: number;
  readonly to: number;
  readonly epochs: readonly EpochStart[];
}

export function recordsFrom(log: ReplicaLog, from: number): Batch {
  const first = log.epochs.findLast((start) => start.from <= from);
  const later = log.epochs.filter((start) => start.from > from);
  return { from, to: log.end, epochs: first ? [{ epoch: first.epoch, from }, ...later] : later };
}

/** The batch must start at the log's end offset. */
export function appendBatch(log: ReplicaLog, batch: Batch): ReplicaLog {
  const fresh = batch.epochs.filter(({ epoch }) => epoch > lastEpoch(log));
  return { end: batch.to, epochs: [...log.epochs, ...fresh] };
}

/**
 * Returns where a follower must truncate its log, or null. `epoch` and `end` describe the follower's last record and
 * log end offset.
 */
export function findDivergence(leader: ReplicaLog, epoch: number, end: number): { epoch: number; end: number } | null {
  if (epoch < 0) return null;
  const leaderEpochEnd = endOfEpoch(leader, epoch);
  return leaderEpochEnd.epoch === epoch && end <= leaderEpochEnd.end ? null : leaderEpochEnd;
}
