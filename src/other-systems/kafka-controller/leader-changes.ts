/** Works out which records survive a change of partition leader, by replaying the leaders' appends and commits. */

import { parseStep } from "../../core/trace/parse-step.ts";
import { lineOf, oncePerTrace } from "../../core/trace/trace-view.ts";
import { CommittedWrites, countSharedWrites, sliceLog, type WriteLog } from "../lost-writes.ts";
import { type AnyEvent, type KafkaTrace, sumOf } from "./facts.ts";

/** A partition's new leader, or a write that a replaced leader accepted. The records of such a write count as `lost`. */
export interface PartitionLeaderChange {
  readonly partition: string;
  /** The new leader, or the replaced leader that accepted a write. */
  readonly sid: number;
  readonly committedLost: number;
  /** `kept` and `lost` count uncommitted records. */
  readonly kept: number;
  readonly lost: number;
  readonly line: number;
}

export function leaderChanges(events: readonly AnyEvent[]): PartitionLeaderChange[] {
  return replayPartitions(events)
    .flatMap(({ changes }) => changes)
    .sort((a, b) => a.line - b.line);
}

/** The number of committed records that are lost at the end, in all partitions. */
export function countLostRecords({ events }: KafkaTrace): number {
  return sumOf(replayPartitions(events), (partition) => partition.countLost());
}

/** Whether the trace ends with a partition that has uncommitted records but no leader. */
export function hasUndecidedRecords(events: readonly AnyEvent[]): boolean {
  return replayPartitions(events).some(({ isUndecided }) => isUndecided);
}

type EventOf<Type> = Extract<AnyEvent, { type: Type }>;

/** `compare` asks several questions about each of its many runs. */
const replayPartitions = oncePerTrace((events: readonly AnyEvent[]): readonly PartitionReplay[] => {
  const replays = new Map<string, PartitionReplay>();
  for (const [index, event] of events.entries()) {
    if (event.type === "partitions") {
      const ends = new Map(event.ends.map(({ sid, end }) => [sid, end]));
      for (const initial of event.partitions) replays.set(initial.partition, new PartitionReplay(initial, ends));
    } else if (event.type === "step") {
      for (const sid of parseStep(event.action).wipe ?? []) {
        for (const replay of replays.values()) replay.wipe(sid);
      }
    } else if ("partition" in event) replays.get(event.partition)?.add(event, lineOf(index));
  }
  return [...replays.values()];
});

/** The log of one leader, which grows while it leads. */
interface LeaderLog {
  readonly leader: number | null;
  records: WriteLog;
}

function endOf({ records }: LeaderLog): number {
  return records.at(-1)?.to ?? 0;
}

/** A follower's fetches are no events. But its log is always the start of some leader's log, so that is tracked. */
class PartitionReplay {
  readonly changes: PartitionLeaderChange[] = [];
  readonly #partition: string;
  readonly #committed = new CommittedWrites();
  /** The log that each replica is last known to have copied. */
  readonly #copies = new Map<number, LeaderLog>();
  /** Oldest first. */
  readonly #earlier: LeaderLog[] = [];
  #current: LeaderLog;
  /** The records of `#current` before this offset are committed. */
  #highWatermark: number;
  #isr: readonly number[];
  #isOffline = false;

  /** `ends` has the initial number of records on each broker. */
  constructor(
    { partition, isr, replicas, leader }: EventOf<"partitions">["partitions"][number],
    ends: ReadonlyMap<number, number>,
  ) {
    const endOn = (sid: number) => ends.get(sid) ?? 0;
    const logUpTo = (to: number): LeaderLog => ({ leader, records: [{ id: 0, from: 0, to }] });
    this.#partition = partition;
    this.#isr = isr;
    for (const sid of replicas) this.#copies.set(sid, logUpTo(endOn(sid)));
    this.#current = logUpTo(leader === null ? Math.max(...replicas.map(endOn)) : endOn(leader));
    if (leader !== null) this.#copies.set(leader, this.#current);
    this.#highWatermark = Math.min(endOf(this.#current), ...isr.map(endOn));
    this.#committed.add(sliceLog(this.#current.records, 0, this.#highWatermark));
  }

  get isUndecided(): boolean {
    return this.#isOffline && endOf(this.#current) > this.#highWatermark;
  }

  countLost(): number {
    const disks = [...this.#copies.values()].map(({ records }) => records);
    return this.#committed.countLost(this.#current.records, disks);
  }

  wipe(sid: number): void {
    this.#copies.delete(sid);
  }

  add(event: AnyEvent, line: number): void {
    switch (event.type) {
      case "partition":
        this.#isOffline = event.leader === null;
        this.#isr = event.isr;
        break;
      case "isr":
        this.#isr = event.isr;
        this.#copyCurrent(event.isr.filter((sid) => !event.isrWas.includes(sid)));
        break;
      case "leads":
        this.#changeLeader(event, line);
        break;
      case "records":
        if (event.change === "appended") this.#append(event, line);
        else if (event.change === "committed") this.#commit(event);
        else this.#copyCurrent([event.sid]);
        break;
    }
  }

  #copyCurrent(sids: readonly number[]): void {
    for (const sid of sids) this.#copies.set(sid, this.#current);
  }

  #append({ sid, from, to }: EventOf<"records">, line: number): void {
    const log = this.#copies.get(sid);
    if (log) log.records = [...log.records, { id: line, from, to }];
    if (this.#current.leader === sid) return;
    this.changes.push({ partition: this.#partition, sid, committedLost: 0, kept: 0, lost: to - from, line });
  }

  #commit({ sid, from, to }: EventOf<"records">): void {
    this.#committed.add(sliceLog(this.#copies.get(sid)?.records ?? [], from, to));
    this.#highWatermark = Math.max(this.#highWatermark, to);
    if (this.#current.leader === sid) this.#copyCurrent(this.#isr);
  }

  #changeLeader({ sid, end }: EventOf<"leads">, line: number): void {
    const before = this.#current;
    const records = sliceLog(this.#findCopiedLog(sid, end).records, 0, end);
    const shared = countSharedWrites(records, before.records);
    const committed = this.#highWatermark;
    this.#earlier.push(before);
    this.#current = { leader: sid, records };
    this.#copyCurrent([sid]);
    this.#highWatermark = Math.min(shared, committed);
    if (before.leader === sid && endOf(before) === end) return;
    this.changes.push({
      partition: this.#partition,
      sid,
      line,
      committedLost: Math.max(0, committed - shared),
      kept: Math.max(0, shared - committed),
      lost: Math.max(0, endOf(before) - Math.max(shared, committed)),
    });
  }

  /** A replica with more records than the log that it is known to have copied has since fetched from a later leader. */
  #findCopiedLog(sid: number, end: number): LeaderLog {
    const known = this.#copies.get(sid);
    if (known && endOf(known) >= end) return known;
    return [...this.#earlier, this.#current].findLast((log) => endOf(log) >= end) ?? this.#current;
  }
}
