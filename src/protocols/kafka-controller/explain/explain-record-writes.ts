import { lineOf, viewOf } from "../../../trace/trace-view.ts";
import type { Statement } from "../../presenter.ts";
import type { KafkaFact } from "./explanation-types.ts";
import { groupByKey, sumOf, toPartitionGroup } from "./group-identical-partitions.ts";
import {
  findCommittedLater,
  findWrittenRecords,
  type PartitionLeaderChange,
} from "./records-kept-after-leader-change.ts";
import type { IndexedEvent, KafkaTrace } from "./trace-types.ts";

type KafkaStatement = Statement<KafkaFact>;

export function writeFacts(
  trace: KafkaTrace,
  from: number,
  to: number,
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
  const countRecords = (placed: readonly IndexedEvent<"records">[]) =>
    sumOf(placed, ({ event }) => event.to - event.from);
  const later = uncommitted.length > 0 ? countRecords(findCommittedLater(uncommitted, after())) : 0;
  return [
    {
      fact: {
        ...{
          kind: "written",
          records: countRecords(appended),
          committed: countRecords(committed),
          partitions: leaders.size,
        },
        twoLeaders: [...leaders.values()].filter((sids) => sids.size > 1).length,
        ...(later > 0 && { later }),
      },
      lines: [...appended, ...commitEvents].map(({ line }) => line),
    },
  ];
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
