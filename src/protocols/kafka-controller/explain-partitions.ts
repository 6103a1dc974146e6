import { parseStep } from "../../trace/parse-step.ts";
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
import { decodePartitionState, statePath } from "./znodes.ts";

/** With more changes in a scenario step, similar ones are grouped. */
const maxSeparateChanges = 12;
/** The maximum number of sentences about groups. */
const maxGroups = 8;

export function leaderSelectionFacts(trace: KafkaTrace, { from, to }: Range): KafkaStatement[] {
  const view = viewOf(trace);
  return [
    ...changedFacts(view.ofType("partition", { from, to }), findFirstDecisions(trace), trace.events.slice(0, to)),
    ...keptFacts(view.ofType("kept", { from, to }), trace.events.slice(0, to)),
  ];
}

/**
 * Returns the trace lines on which a cluster that starts without a controller first decides on a partition, and changes
 * it.
 */
function findFirstDecisions({ events, header }: KafkaTrace): ReadonlySet<number> {
  if (header.cluster.leader != null) return new Set();
  const decided = new Set<string>();
  const firsts = new Set<number>();
  events.forEach((event, at) => {
    if (event.type === "kept") for (const name of event.partitions) decided.add(name);
    if (event.type !== "partition") return;
    if (!decided.has(event.partition)) firsts.add(lineOf(at));
    decided.add(event.partition);
  });
  return firsts;
}

function changedFacts(
  found: readonly IndexedEvent<"partition">[],
  firsts: ReadonlySet<number>,
  events: readonly AnyEvent[],
): KafkaStatement[] {
  const reportsEachSeparately = found.length <= maxSeparateChanges;
  const notRunning = notRunningAt(events, new Set(found.map(({ line }) => line)));
  const leaderStill = ({ event: { was, leader }, line }: IndexedEvent<"partition">) =>
    leader !== null && leader !== was && notRunning.get(line)?.has(leader) === true;
  const missing = (placed: IndexedEvent<"partition">) =>
    targetOf(events, placed).filter((sid) => notRunning.get(placed.line)?.has(sid));
  const fromBefore = ({ event, line }: IndexedEvent<"partition">) => event.was !== null && firsts.has(line);
  const groups = groupByKey(found, (placed) => {
    const { partition, epoch, sid, selector, reason, was, leader } = placed.event;
    if (reportsEachSeparately) return [partition, epoch];
    return [sid, selector, reason, was, leader, fromBefore(placed), leaderStill(placed), missing(placed)];
  });
  const shown = groups.slice(0, Math.max(maxGroups, reportsEachSeparately ? maxSeparateChanges : 0)).map((group) => {
    const [first] = group;
    return changedFact(group, group.every(fromBefore), leaderStill(first), missing(first));
  });
  const rest = groups.slice(shown.length);
  if (rest.length === 0) return shown;
  const partitions = sumOf(rest, (group) => group.length);
  return [...shown, { fact: { kind: "more", partitions }, lines: rest.flat().map(({ line }) => line) }];
}

/** Returns the new replicas of a reassignment, according to the last write to the partition's znode. */
function targetOf(events: readonly AnyEvent[], { event, line }: IndexedEvent<"partition">): readonly number[] {
  if (event.reason !== "reassigning") return [];
  const path = statePath(event.partition);
  const written = events.slice(0, line - lineOf(0)).findLast((one) => one.type === "znode" && one.path === path);
  return written?.type === "znode" ? (decodePartitionState(written.data).target ?? []) : [];
}

/**
 * Maps each of the given trace lines to the brokers that were down or paused at that point. A broker that never starts
 * is not listed.
 */
function notRunningAt(
  events: readonly AnyEvent[],
  lines: ReadonlySet<number>,
): ReadonlyMap<number, ReadonlySet<number>> {
  const found = new Map<number, ReadonlySet<number>>();
  if (lines.size === 0) return found;
  const down = new Set<number>();
  const known = new Set<number>();
  for (const event of events) {
    if (event.type !== "state" || known.has(event.sid)) continue;
    known.add(event.sid);
    if (event.from === "DOWN") down.add(event.sid);
  }
  const paused = new Set<number>();
  events.forEach((event, at) => {
    if (event.type === "state") {
      if (event.to === "DOWN") down.add(event.sid);
      else down.delete(event.sid);
      if (event.to === "DOWN") paused.delete(event.sid);
    } else if (event.type === "step") {
      const { pause = [], resume = [] } = parseStep(event.action);
      for (const sid of pause) paused.add(sid);
      for (const sid of resume) paused.delete(sid);
    } else if (lines.has(lineOf(at))) found.set(lineOf(at), new Set([...down, ...paused]));
  });
  return found;
}

function changedFact(
  group: readonly [IndexedEvent<"partition">, ...IndexedEvent<"partition">[]],
  fromBefore: boolean,
  leaderStill: boolean,
  missing: readonly number[],
): KafkaStatement {
  const [{ event: first }] = group;
  const same = <V>(value: (placed: IndexedEvent<"partition">) => V): V | null => {
    const values = new Set(group.map((placed) => JSON.stringify(value(placed))));
    return values.size === 1 ? value(group[0]) : null;
  };
  const { sid: by, was, leader, selector, reason } = first;
  const fact: KafkaFact = {
    kind: "changed",
    partitions: toPartitionGroup(group.map(({ event }) => event.partition)),
    by,
    was,
    leader,
    fromBefore,
    replicas: same(({ event }) => event.replicas),
    isr: same(({ event }) => event.isr) ?? [],
    isrWas: same(({ event }) => event.isrWas) ?? [],
    epoch: same(({ event }) => event.epoch),
    selector,
    reason,
    leaderStill,
    missing,
  };
  const lines = group.map(({ line }) => line);
  return group.length === 1 ? { fact, lines, label: first.partition } : { fact, lines };
}

function keptFacts(found: readonly IndexedEvent<"kept">[], events: readonly AnyEvent[]): KafkaStatement[] {
  const each = found.flatMap(({ event, line }) => event.partitions.map((partition) => ({ event, line, partition })));
  const offline = offlineAt(events, new Set(found.map(({ line }) => line)));
  const isOffline = ({ line, partition }: (typeof each)[number]) => offline.get(line)?.has(partition) === true;
  return groupByKey(each, (one) => [one.event.sid, one.event.selector, one.event.reason, isOffline(one)]).map(
    (group) => {
      const [first] = group;
      const { sid: by, selector, reason } = first.event;
      const names = [...new Set(group.map(({ partition }) => partition))];
      return {
        fact: { kind: "kept", partitions: toPartitionGroup(names), by, offline: isOffline(first), selector, reason },
        lines: [...new Set(group.map(({ line }) => line))],
      };
    },
  );
}

function offlineAt(events: readonly AnyEvent[], lines: ReadonlySet<number>): ReadonlyMap<number, ReadonlySet<string>> {
  const found = new Map<number, ReadonlySet<string>>();
  if (lines.size === 0) return found;
  const offline = new Set<string>();
  const note = (partition: string, leader: number | null) =>
    leader === null ? offline.add(partition) : offline.delete(partition);
  events.forEach((event, at) => {
    if (event.type === "partitions") for (const { partition, leader } of event.partitions) note(partition, leader);
    else if (event.type === "partition") note(event.partition, event.leader);
    else if (lines.has(lineOf(at))) found.set(lineOf(at), new Set(offline));
  });
  return found;
}

export function inSyncFacts(trace: KafkaTrace, { from, to }: Range): KafkaStatement[] {
  const found = viewOf(trace).ofType("isr", { from, to });
  const difference = (these: readonly number[], those: readonly number[]) =>
    these.filter((sid) => !those.includes(sid));
  const groups = groupByKey(found, ({ event }) => [event.sid, event.isr, event.isrWas]);
  return groups.slice(0, maxGroups).map((group) => {
    const [{ event: first }] = group;
    const { sid: by, isr, isrWas } = first;
    const partitions = toPartitionGroup(group.map(({ event }) => event.partition));
    const joined = difference(isr, isrWas);
    const fell = difference(isrWas, isr);
    return { fact: { kind: "inSync", partitions, by, isr, joined, fell }, lines: group.map(({ line }) => line) };
  });
}
