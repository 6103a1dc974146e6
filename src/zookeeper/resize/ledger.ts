import type { PhaseEvent, TraceCluster, TraceEvent, ZxidRange } from "../../trace/format/events.ts";
import { toValidRanges } from "../rounds/zxid-set.ts";
import { buildInitialHistories } from "../simulation/initial-history.ts";
import { emptyLog, logUpTo, mergeLogs, subtractLog, type TransactionLog, takeNewest } from "../zab/transaction-log.ts";

/** The writes of one leader while it serves, or those that exist before the first step. */
export interface Origin {
  /** Undefined for the writes before the first step. */
  readonly leader: number | undefined;
  /** What the leader had when it began to serve. */
  readonly inherited: Writes;
  acknowledged: TransactionLog;
}

/** Two leaders can give the same zxid to different writes, so only origin and zxid together identify a write. */
export type Writes = ReadonlyMap<Origin, TransactionLog>;

/** Follows which writes each server has, and which of them a leader has acknowledged. */
export class Ledger {
  /** In the order in which the leaders began to serve. */
  readonly origins: Origin[] = [];
  readonly #serving = new Map<number, Origin>();
  readonly #writes = new Map<number, Writes>();
  /** What a learner will have once it saves the data of its synchronization. */
  readonly #unsaved = new Map<number, Writes>();

  /** @param committed the last zxid that counts as acknowledged before the first step */
  constructor({ servers, leader }: TraceCluster, committed: bigint) {
    const disks = servers.map((server) => ({ acceptedEpoch: server.epoch, ...server }));
    const initial: Origin = { leader: undefined, inherited: new Map(), acknowledged: emptyLog };
    this.origins.push(initial);
    for (const [sid, { log }] of buildInitialHistories({ servers: disks, commitLogCount: 0 })) {
      this.#writes.set(sid, new Map([[initial, log]]));
      if (leader == null || leader === sid)
        initial.acknowledged = mergeLogs(initial.acknowledged, logUpTo(log, committed));
    }
    if (leader != null) this.#beginServing(leader);
  }

  writesOf(sid: number): Writes {
    return this.#writes.get(sid) ?? new Map();
  }

  /** Undefined unless the server has served as a leader. */
  originOf(leader: number): Origin | undefined {
    return this.#serving.get(leader);
  }

  add(event: TraceEvent): void {
    if (!("sid" in event)) return;
    const { sid } = event;
    if (event.type === "phase") this.#enterPhase(event);
    else if (event.type === "epoch") this.#save(sid);
    else if (event.type === "propose") {
      const origin = this.#serving.get(sid);
      const log = [{ first: event.zxid - BigInt(event.count - 1), last: event.zxid }];
      if (origin) this.#writes.set(sid, merge(this.writesOf(sid), new Map([[origin, log]])));
    } else if (event.type === "logged") {
      this.#save(sid);
      this.#writes.set(sid, merge(this.writesOf(sid), newest(this.writesOf(event.leader), event)));
    } else if (event.type === "commit") {
      for (const [origin, log] of newest(this.writesOf(sid), event))
        origin.acknowledged = mergeLogs(origin.acknowledged, log);
    } else if (event.type === "state") {
      const { reason, zxid } = event;
      // A crash in the middle of saving tells how far the server got.
      if (reason === "crash" && zxid !== undefined && this.#unsaved.has(sid)) {
        this.#save(sid);
        this.#writes.set(sid, upTo(this.writesOf(sid), zxid));
      }
      this.#unsaved.delete(sid);
    }
  }

  wipe(sid: number): void {
    this.#writes.delete(sid);
  }

  #beginServing(leader: number): void {
    const origin = { leader, inherited: this.writesOf(leader), acknowledged: emptyLog };
    this.origins.push(origin);
    this.#serving.set(leader, origin);
  }

  /** DIFF and TRUNC compare only zxids, so the learner keeps its own write where the leader has another (LearnerHandler.syncFollower). */
  #enterPhase({ sid, phase, detail }: PhaseEvent): void {
    const { leader, mode, zxid = 0n, discarded, received } = detail;
    if (phase === "broadcast" && leader === sid) this.#beginServing(sid);
    if (mode === "SNAP") this.#unsaved.set(sid, upTo(this.writesOf(leader), zxid));
    else if (mode) {
      const kept = mapLogs(this.writesOf(sid), (log) => subtractLog(log, toLog(discarded)));
      const sent = mapLogs(this.writesOf(leader), (log) => intersectLogs(log, toLog(received)));
      this.#writes.set(sid, kept);
      this.#unsaved.set(sid, merge(kept, sent));
    }
  }

  #save(sid: number): void {
    const writes = this.#unsaved.get(sid);
    if (writes) this.#writes.set(sid, writes);
    this.#unsaved.delete(sid);
  }
}

export function intersectLogs(a: TransactionLog, b: TransactionLog): TransactionLog {
  return subtractLog(a, subtractLog(a, b));
}

export function uniteLogs(logs: Iterable<TransactionLog>): TransactionLog {
  return [...logs].reduce(mergeLogs, emptyLog);
}

function toLog(ranges: readonly ZxidRange[] | undefined): TransactionLog {
  return toValidRanges(ranges).map(([first, last]) => ({ first, last }));
}

function mapLogs(writes: Writes, change: (log: TransactionLog) => TransactionLog): Writes {
  const changed = [...writes].map(([origin, log]) => [origin, change(log)] as const);
  return new Map(changed.filter(([, log]) => log.length > 0));
}

function upTo(writes: Writes, zxid: bigint): Writes {
  return mapLogs(writes, (log) => logUpTo(log, zxid));
}

function newest(writes: Writes, { count, zxid }: { count: number; zxid: bigint }): Writes {
  const zxids = takeNewest(uniteLogs(upTo(writes, zxid).values()), count);
  return mapLogs(writes, (log) => intersectLogs(log, zxids));
}

function merge(writes: Writes, more: Writes): Writes {
  const all = new Map(writes);
  for (const [origin, log] of more) all.set(origin, mergeLogs(all.get(origin) ?? emptyLog, log));
  return all;
}
