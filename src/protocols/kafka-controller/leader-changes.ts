/** Works out which records survive a change of partition leader, by replaying the leaders' appends and commits. */

import { lineOf } from "../../trace/trace-view.ts";
import type { AnyEvent } from "./facts.ts";

/** A partition's new leader, or a write that a replaced leader accepted. The records of such a write count as `lost`. */
export interface PartitionLeaderChange {
  readonly partition: string;
  /** The new leader, or the replaced leader that accepted a write. */
  readonly sid: number;
  readonly was: number | null;
  readonly committedLost: number;
  /** `kept` and `lost` count uncommitted records. */
  readonly kept: number;
  readonly lost: number;
  readonly line: number;
}

interface PartitionProgress {
  leader: number | null;
  end: number;
  committed: number;
}

export function leaderChanges(events: readonly AnyEvent[]): PartitionLeaderChange[] {
  return replayRecords(events).changes;
}

/** Whether the trace ends with a partition that has uncommitted records but no leader. */
export function hasUndecidedRecords(events: readonly AnyEvent[]): boolean {
  const offline = new Map<string, boolean>();
  for (const event of events) if (event.type === "partition") offline.set(event.partition, event.leader === null);
  const { known } = replayRecords(events);
  return [...known].some(([partition, { end, committed }]) => offline.get(partition) === true && end > committed);
}

function replayRecords(events: readonly AnyEvent[]): {
  known: ReadonlyMap<string, PartitionProgress>;
  changes: PartitionLeaderChange[];
} {
  const known = new Map<string, PartitionProgress>();
  const changes: PartitionLeaderChange[] = [];
  events.forEach((event, at) => {
    if (event.type === "partitions") begin(known, event);
    else if (event.type === "records") apply(known, event, lineOf(at), changes);
    else if (event.type === "leads") {
      const change = changeOf(known, event, lineOf(at));
      if (change) changes.push(change);
    }
  });
  return { known, changes };
}

function begin(known: Map<string, PartitionProgress>, event: Extract<AnyEvent, { type: "partitions" }>): void {
  const ends = new Map(event.ends.map(({ sid, end }) => [sid, end]));
  for (const { partition, isr, replicas, leader } of event.partitions) {
    const end = leader === null ? Math.max(...replicas.map((sid) => ends.get(sid) ?? 0)) : (ends.get(leader) ?? 0);
    const committed = Math.min(end, ...isr.map((sid) => ends.get(sid) ?? 0));
    known.set(partition, { leader, end, committed });
  }
}

function apply(
  known: Map<string, PartitionProgress>,
  event: Extract<AnyEvent, { type: "records" }>,
  line: number,
  changes: PartitionLeaderChange[],
): void {
  const { partition, sid, change, from, to } = event;
  const now = known.get(partition);
  if (!now) return;
  if (change === "committed") now.committed = Math.max(now.committed, to);
  if (change !== "appended") return;
  if (now.leader === sid) now.end = to;
  else changes.push({ partition, sid, was: sid, committedLost: 0, kept: 0, lost: to - from, line });
}

function changeOf(
  known: Map<string, PartitionProgress>,
  event: Extract<AnyEvent, { type: "leads" }>,
  line: number,
): PartitionLeaderChange | null {
  const { partition, sid, end } = event;
  const before = known.get(partition);
  known.set(partition, { leader: sid, end, committed: Math.min(end, before?.committed ?? end) });
  if (!before || (before.leader === sid && before.end === end)) return null;
  const { committed } = before;
  return {
    partition,
    sid,
    was: before.leader,
    line,
    committedLost: Math.max(0, committed - end),
    kept: Math.max(0, Math.min(end, before.end) - committed),
    lost: Math.max(0, before.end - Math.max(end, committed)),
  };
}
