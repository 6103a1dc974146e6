import { parseStep } from "../../core/trace/parse-step.ts";
import { lineOf, type Range, viewOf } from "../../core/trace/trace-view.ts";
import {
  groupByKey,
  type IndexedEvent,
  type KafkaFact,
  type KafkaStatement,
  type KafkaTrace,
  sumOf,
  toPartitionGroup,
} from "./facts.ts";
import type { PartitionLeaderChange } from "./leader-changes.ts";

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
  if (begin?.type !== "step" || parseStep(begin.action).write === undefined) return [];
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
