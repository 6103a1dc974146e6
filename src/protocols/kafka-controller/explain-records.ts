import { lineOf, type Range, viewOf } from "../../trace/trace-view.ts";
import {
  type AnyEvent,
  groupByKey,
  type IndexedEvent,
  type KafkaFact,
  type KafkaStatement,
  type KafkaTrace,
  sumOf,
  toPartitionGroup,
} from "./facts.ts";

export function writeFacts(
  trace: KafkaTrace,
  { from, to }: Range,
  changes: readonly PartitionLeaderChange[],
): KafkaStatement[] {
  const records = viewOf(trace).ofType("records", { from, to });
  const here = changes.filter(({ line }) => line >= lineOf(from) && line < lineOf(to));
  const after = () => viewOf(trace).ofType("records", { from: to, to: trace.events.length });
  return [
    ...rejectedWriteFacts(trace, from, records),
    ...appendFacts(records, after),
    ...recordOutcomeFacts(here),
    ...truncationFacts(records),
  ];
}

function rejectedWriteFacts(
  { events }: KafkaTrace,
  from: number,
  records: readonly IndexedEvent<"records">[],
): KafkaStatement[] {
  const begin = events[from];
  if (begin?.type !== "step" || begin.action.write === undefined) return [];
  const isTaken = records.some(({ event }) => event.change === "appended");
  return isTaken ? [] : [{ fact: { kind: "notWritten" }, lines: [lineOf(from)] }];
}

function appendFacts(
  records: readonly IndexedEvent<"records">[],
  after: () => readonly IndexedEvent<"records">[],
): KafkaStatement[] {
  const { appended, committed, commitEvents, uncommitted } = findWrittenRecords(records);
  if (appended.length === 0) return [];
  const leaders = new Map<string, Set<number>>();
  for (const { event } of appended) {
    leaders.set(event.partition, (leaders.get(event.partition) ?? new Set()).add(event.sid));
  }
  const later = uncommitted.length > 0 ? countRecords(findCommittedLater(uncommitted, after())) : 0;
  const fact: KafkaFact = {
    kind: "written",
    records: countRecords(appended),
    committed: countRecords(committed),
    partitions: leaders.size,
    twoLeaders: [...leaders.values()].filter((sids) => sids.size > 1).length,
    ...(later > 0 && { later }),
  };
  return [{ fact, lines: [...appended, ...commitEvents].map(({ line }) => line) }];
}

export function countRecords(writes: readonly IndexedEvent<"records">[]): number {
  return sumOf(writes, ({ event }) => event.to - event.from);
}

function recordOutcomeFacts(changes: readonly PartitionLeaderChange[]): KafkaStatement[] {
  const relevantChanges = changes.filter(({ kept, lost, committedLost }) => kept + lost + committedLost > 0);
  return groupByKey(relevantChanges, ({ sid, kept, lost, committedLost }) => [sid, kept, lost, committedLost]).map(
    (group) => {
      const [{ sid, kept, lost, committedLost }] = group;
      const partitions = toPartitionGroup(group.map(({ partition }) => partition));
      const fact: KafkaFact =
        committedLost > 0
          ? { kind: "dataLoss", partitions, sid, committedLost, lost }
          : { kind: "uncommitted", partitions, sid, kept, lost };
      return { fact, lines: group.map(({ line }) => line) };
    },
  );
}

function truncationFacts(records: readonly IndexedEvent<"records">[]): KafkaStatement[] {
  const cut = records.filter(({ event }) => event.change === "truncated" && event.to > event.from);
  return groupByKey(cut, ({ event }) => [event.sid, event.to - event.from]).map((group) => {
    const [{ event: first }] = group;
    const partitions = toPartitionGroup(group.map(({ event }) => event.partition));
    return {
      fact: { kind: "truncated", partitions, sid: first.sid, records: first.to - first.from },
      lines: group.map(({ line }) => line),
    };
  });
}

/** Works out which records survive a change of partition leader, by replaying the leaders' appends and commits. */

/** Also describes a write that a replaced leader accepted. Its records count as `lost`. */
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
    ...{ partition, sid, was: before.leader, line },
    committedLost: Math.max(0, committed - end),
    kept: Math.max(0, Math.min(end, before.end) - committed),
    lost: Math.max(0, before.end - Math.max(end, committed)),
  };
}

interface WrittenRecords {
  readonly appended: readonly IndexedEvent<"records">[];
  readonly committed: readonly IndexedEvent<"records">[];
  readonly commitEvents: readonly IndexedEvent<"records">[];
  /** Neither committed nor removed from the log. */
  readonly uncommitted: readonly IndexedEvent<"records">[];
}

/** A write is committed once the broker that appended it reports a commit up to the write's last offset. */
export function findWrittenRecords(records: readonly IndexedEvent<"records">[]): WrittenRecords {
  const waiting = new Map<string, IndexedEvent<"records">[]>();
  const appended: IndexedEvent<"records">[] = [];
  const committed: IndexedEvent<"records">[] = [];
  const commitEvents: IndexedEvent<"records">[] = [];
  for (const occurrence of records) {
    const { partition, sid, change, to } = occurrence.event;
    const key = `${sid} ${partition}`;
    const own = waiting.get(key) ?? [];
    if (change === "appended") {
      appended.push(occurrence);
      waiting.set(key, [...own, occurrence]);
    } else if (change === "truncated") {
      waiting.delete(key);
    } else {
      const done = own.filter(({ event }) => event.to <= to);
      if (done.length === 0) continue;
      committed.push(...done);
      commitEvents.push(occurrence);
      waiting.set(
        key,
        own.filter(({ event }) => event.to > to),
      );
    }
  }
  return { appended, committed, commitEvents, uncommitted: [...waiting.values()].flat() };
}

/** Returns the `waiting` writes that the events in `after` commit. */
function findCommittedLater(
  waiting: readonly IndexedEvent<"records">[],
  after: readonly IndexedEvent<"records">[],
): IndexedEvent<"records">[] {
  return waiting.filter(({ event: { sid, partition, to } }) => {
    const next = after.find(({ event: { change, ...event } }) => {
      const isOwn = event.sid === sid && event.partition === partition;
      return isOwn && (change === "truncated" || (change === "committed" && event.to >= to));
    });
    return next?.event.change === "committed";
  });
}
