import { isBeforeStart } from "../messages/startup-errors.ts";
import type { LogRecord, LogWarning } from "../model/record.ts";
import { MonotonicClock, outOfOrderMs } from "../time/monotonic-clock.ts";
import { CausalOrder } from "./causal-order.ts";
import { StreamQueue } from "./stream-queue.ts";
import type { TimedRecord } from "./timed-record.ts";

/** A refused connection within this many ms of a broken one shows that the server has died. */
const soonMs = 5000;
/** How many of a server's upcoming records are searched for evidence about other servers. */
const maxAhead = 500;

const noServers: readonly number[] = [];

interface Stream {
  /** The position among all streams. It breaks ties. */
  readonly index: number;
  readonly sid: number;
  /** The index of the log that contains this stream. */
  readonly log: number;
  records: LogRecord[];
  /** The index of the next record to take. */
  at: number;
  readonly clock: MonotonicClock;
  /** The skew-corrected time of the next record. Computed on first use. */
  ms: number | undefined;
  claimant: number | undefined;
  /** The stream that continues this one, as with rolled log files. */
  next?: Stream;
}

/** Buffers the records of all streams and merges them chronologically. It also detects when servers die. */
export class MergeQueue {
  readonly #streams = new Map<number, Stream>();
  /** All streams, in the order they were added. */
  readonly #all: Stream[] = [];
  readonly #queue = new StreamQueue<Stream>((stream) => this.#timeOf(stream) as number);
  /** By sid: its streams that have not claimed the sid yet. Every sid that has a stream has an entry. */
  readonly #unclaimed = new Map<number, Stream[]>();
  readonly #aheadMs: (sid: number) => number;
  readonly #warn: (warning: LogWarning) => void;
  /** By sid: the stream that currently represents that server. */
  readonly #holders = new Map<number, number>();
  readonly #dead = new Set<number>();
  /**
   * For each server whose start is logged: the peers it has heard from since, and whether each connection is still
   * open.
   */
  readonly #links = new Map<number, Map<number, boolean>>();
  /** The last server that logged that it was leading. */
  #leader: number | undefined;
  #log = 0;
  /** `#isCoarse` is true if any timestamp lacks milliseconds. `#now` is then the time assigned to the last record. */
  #isCoarse = false;
  #now = Number.NEGATIVE_INFINITY;
  readonly #order = new CausalOrder();
  /** By sid: the buffered records in which a connection to that server was refused. */
  readonly #refused = new Map<number, Set<LogRecord>>();

  /** The index of the log from which the last record was taken. */
  get log(): number {
    return this.#log;
  }

  /** @param aheadMs returns how far a server's clock is ahead */
  constructor(aheadMs: (sid: number) => number, warn: (warning: LogWarning) => void) {
    this.#aheadMs = aheadMs;
    this.#warn = warn;
  }

  add(record: LogRecord, log: number): void {
    this.#isCoarse ||= record.tickMs !== undefined;
    if (record.entry.kind === "unreachable" && isRefused(record)) {
      const refused = this.#refused.get(record.entry.to) ?? new Set();
      this.#refused.set(record.entry.to, refused.add(record));
    }
    const known = this.#streams.get(record.stream);
    if (known) {
      if (known.at === known.records.length) this.#queue.activate(known);
      known.records.push(record);
      return;
    }
    const { stream, sid } = record;
    const begun = {
      index: this.#all.length,
      sid,
      log,
      records: [record],
      at: 0,
      clock: new MonotonicClock(),
      ms: undefined,
      claimant: undefined,
    };
    this.#streams.set(stream, begun);
    this.#all.push(begun);
    const unclaimed = this.#unclaimed.get(sid) ?? [];
    unclaimed.push(begun);
    this.#unclaimed.set(sid, unclaimed);
    if (isTimed(begun)) this.#queue.enqueue(begun);
    else this.#queue.activate(begun);
  }

  /** Returns the buffered records of one log, or of all logs. */
  held(log?: number): LogRecord[] {
    const streams = this.#all.filter((stream) => log === undefined || stream.log === log);
    return streams.flatMap(({ records, at }) => records.slice(at));
  }

  /** Removes and returns the earliest record. */
  take(): TimedRecord | undefined {
    this.#activateDue();
    const first = this.#isCoarse ? this.#firstByCause() : this.#firstByTime();
    const record = first?.records[first.at];
    if (!first || !record) return undefined;
    const firstMs = this.#isCoarse ? this.#now : (first.ms as number);
    this.#advance(first);
    first.claimant ??= this.#claim(first, record, firstMs);
    // A second process that claims the same sid must not affect the real server's state.
    if (this.#isCoarse && first.claimant === 0) this.#order.note(record);
    if (record.entry.kind === "unreachable") this.#refused.get(record.entry.to)?.delete(record);
    this.#dead.delete(record.sid);
    if (record.entry.kind === "notification") this.#dead.delete(record.entry.from);
    this.#link(record);
    const died = this.#deathsSeenBy(record, firstMs, first);
    this.#log = first.log;
    const { claimant } = first;
    return died.length === 0 ? { record, ms: firstMs, claimant } : { record, ms: firstMs, claimant, died };
  }

  /** Activates every stream that begins before the earliest record of the active streams is certain to be over. */
  #activateDue(): void {
    let dueMs: number;
    do {
      dueMs = Number.POSITIVE_INFINITY;
      for (const stream of this.#queue.active) {
        const ms = this.#timeOf(stream) as number;
        if (!this.#waits(stream, ms)) dueMs = Math.min(dueMs, ms + tickOf(stream));
      }
    } while (this.#queue.activateNext(dueMs));
  }

  /** Returns the stream with the earliest next record. */
  #firstByTime(): Stream | undefined {
    let first: Stream | undefined;
    let firstMs = Number.POSITIVE_INFINITY;
    for (const stream of this.#queue.active) {
      const ms = this.#timeOf(stream);
      if (ms === undefined || ms > firstMs || this.#waits(stream, ms)) continue;
      if (first && ms === firstMs && !isBefore(stream, first)) continue;
      first = stream;
      firstMs = ms;
    }
    return first;
  }

  /** For coarse timestamps: uses causal order to pick among the streams that may be earliest. Also updates `#now`. */
  #firstByCause(): Stream | undefined {
    const open: [Stream, number][] = [];
    for (const stream of this.#queue.active) {
      const ms = this.#timeOf(stream);
      if (ms !== undefined && !this.#waits(stream, ms)) open.push([stream, ms]);
    }
    // Links each stream to one that continues it, which may not be active yet.
    for (const sid of this.#holders.keys()) {
      const holder = this.#holderOf(sid) as Stream;
      if (holder.at === holder.records.length) continue;
      this.#unclaimed.get(sid)?.findLast((stream) => this.#waits(stream, this.#timeOf(stream) as number));
    }
    const ends = open.map(([stream, ms]) => (isTimed(stream) ? ms + tickOf(stream) : Number.POSITIVE_INFINITY));
    const until = Math.min(...ends);
    const near = open.filter(([stream, ms]) => !isTimed(stream) || ms < until);
    for (const [stream, ms] of near) {
      const next = stream.records[stream.at];
      if (next) stream.claimant ??= this.#claim(stream, next, ms);
    }
    const [first, shownMs] = this.#order.first(near) ?? [undefined, 0];
    if (!first) return undefined;
    // Within one tick, never go back before the last record taken. A log without timestamps uses the others' times.
    const timed = near.filter(([stream]) => isTimed(stream)).map(([, ms]) => ms);
    const least = isTimed(first) || timed.length === 0 ? this.#now : Math.max(this.#now, Math.min(...timed));
    this.#now = Math.max(shownMs, Math.min(least, shownMs + tickOf(first) - 1));
    return first;
  }

  /** Returns the skew-corrected time of the stream's next record, which is never before its previous record. */
  #timeOf(stream: Stream): number | undefined {
    if (stream.ms !== undefined) return stream.ms;
    const record = stream.records[stream.at];
    if (record) stream.ms = stream.clock.next(record.ms - this.#aheadMs(record.sid));
    return stream.ms;
  }

  #advance(stream: Stream): void {
    stream.clock.last = this.#timeOf(stream) ?? stream.clock.last;
    stream.ms = undefined;
    stream.at++;
    if (stream.at === stream.records.length) this.#queue.deactivate(stream);
    if (stream.at < 4096 && stream.at < stream.records.length) return;
    stream.records = stream.records.slice(stream.at);
    stream.at = 0;
  }

  /** Checks whether a stream continues another file whose remaining records must come first, even in the same ms. */
  #waits(stream: Stream, ms: number): boolean {
    if (stream.claimant !== undefined) return false;
    const holder = this.#holderOf(stream.sid);
    if (!holder || holder.at >= holder.records.length) return false;
    if (!this.#endsBy(holder, ms, stream.records[stream.at])) return false;
    holder.next = stream;
    return true;
  }

  #holderOf(sid: number): Stream | undefined {
    return this.#streams.get(this.#holders.get(sid) ?? -1);
  }

  /**
   * Checks whether a stream's buffered records end by about `ms`, the time of another stream's record `first`. No
   * overlap is allowed if `first` is a start with a coarse timestamp.
   */
  #endsBy(stream: Stream, ms: number, first: LogRecord | undefined): boolean {
    const last = lastOf(stream);
    if (!last || stream.at >= stream.records.length) return true;
    const slackMs = first?.tickMs !== undefined && first.entry.kind === "start" ? 0 : outOfOrderMs;
    return last.ms - this.#aheadMs(stream.sid) + stream.clock.putBackMs <= ms + slackMs;
  }

  /**
   * Lets a stream claim its sid. Returns 0 if it is the only stream for that server or continues the previous one. If
   * it overlaps another, warns and returns its number among the claimants.
   */
  #claim(stream: Stream, record: LogRecord, ms: number): number {
    const { sid, file, line } = record;
    const unclaimed = this.#unclaimed.get(stream.sid) as Stream[];
    unclaimed.splice(unclaimed.indexOf(stream), 1);
    const holder = this.#holderOf(sid);
    if (!holder || this.#endsBy(holder, ms, record)) {
      this.#holders.set(sid, record.stream);
      return 0;
    }
    this.#warn({ file, line, kind: "same-server", args: [sid, lastOf(holder)?.file ?? ""] });
    const claims = this.#all.filter((other) => other.sid === sid && other.claimant !== undefined);
    return claims.filter((other) => other !== stream).length;
  }

  #link({ sid, entry }: LogRecord): void {
    if ((entry.kind === "state" || entry.kind === "phase") && entry.state === "LEADING") this.#leader = sid;
    if (entry.kind === "start") this.#links.set(sid, new Map());
    else if (entry.kind === "notification" && entry.from !== sid) this.#links.get(sid)?.set(entry.from, true);
    else if (entry.kind === "broken") this.#links.get(sid)?.set(entry.to, false);
  }

  /**
   * Returns the servers that this record shows to have died: others cannot reach them, and their own logs end or
   * restart.
   */
  #deathsSeenBy(record: LogRecord, ms: number, stream: Stream): readonly number[] {
    const { entry } = record;
    const isLost = entry.kind === "broken" || entry.kind === "unreachable";
    // A server that starts or begins an election dials every peer at once, and so discovers which ones are down.
    const begins = stream.claimant === 0 && (entry.kind === "start" || entry.kind === "look");
    if (!isLost && !begins) return noServers;
    const missed = isLost ? [entry.to] : this.#refusingServers(stream);
    const isSure = !isLost || isRefused(record) || (entry.kind === "broken" && this.#isRefusedSoon(entry.to, ms));
    const died = isSure ? missed.filter((sid) => this.#mayBeGone(sid) && this.#isMissed(sid, record.sid)) : [];
    for (const sid of died) this.#dead.add(sid);
    if (this.#leader === undefined || !died.includes(this.#leader)) return died;
    const mute = this.#silentAfterLeaderDied(entry.kind === "start");
    for (const sid of mute) this.#dead.add(sid);
    return [...died, ...mute];
  }

  /**
   * Checks whether a failed connection from `by` shows that `sid` is down. It does not if `by` never reached that
   * server while another running server does, because `by` then has a wrong address.
   */
  #isMissed(sid: number, by: number): boolean {
    if (this.#links.get(by)?.has(sid) !== false) return true;
    return ![...this.#links].some(([other, links]) => links.get(sid) && this.#nextOf(other)?.entry.kind !== "start");
  }

  /**
   * Returns the servers that log nothing more after their leader has died, and so must be down too.
   *
   * @param isLater true if the leader died some time ago; otherwise a live log may still get more lines
   */
  #silentAfterLeaderDied(isLater: boolean): number[] {
    return [...this.#holders.keys()].filter((sid) => {
      const next = this.#nextOf(sid);
      return !this.#dead.has(sid) && (next ? next.entry.kind === "start" : isLater && !this.#isHeard(sid));
    });
  }

  /** Checks whether any upcoming record is a notification from this server. */
  #isHeard(sid: number): boolean {
    return this.#all.some(({ records, at }) =>
      records.slice(at, at + maxAhead).some(({ entry }) => entry.kind === "notification" && entry.from === sid),
    );
  }

  /** Returns the server's next record, skipping ahead to the `start` record if only startup messages precede it. */
  #nextOf(sid: number): LogRecord | undefined {
    const { records = [], at = 0 } = this.#holderOf(sid) ?? {};
    for (let next = at; next < Math.min(records.length, at + maxAhead); next++) {
      const record = records[next] as LogRecord;
      if (record.entry.kind === "start") return record;
      if (!isBeforeStart(record.entry)) break;
    }
    return records[at];
  }

  /** Returns the servers that refuse this stream's next attempt to contact them. */
  #refusingServers({ records, at }: Stream): number[] {
    // Usually no server has a refused connection pending, so skip the search.
    if (![...this.#refused.keys()].some((sid) => this.#mayBeGone(sid))) return [];
    const first = new Map<number, boolean>();
    for (const record of records.slice(at, at + maxAhead)) {
      const { entry } = record;
      if (entry.kind === "start") break;
      const sid = entry.kind === "notification" ? entry.from : "to" in entry ? entry.to : undefined;
      if (sid !== undefined && !first.has(sid)) first.set(sid, isRefused(record));
    }
    return [...first].flatMap(([sid, isGone]) => (isGone ? [sid] : []));
  }

  #mayBeGone(sid: number): boolean {
    return !this.#dead.has(sid) && this.#isSilent(sid);
  }

  /** Checks whether the server has no log, or no more records from its current process. */
  #isSilent(sid: number): boolean {
    if (!this.#holderOf(sid)) return !this.#unclaimed.has(sid);
    const next = this.#nextOf(sid);
    return !next || next.entry.kind === "start";
  }

  #isRefusedSoon(to: number, ms: number): boolean {
    for (const record of this.#refused.get(to) ?? []) {
      if (record.ms - this.#aheadMs(record.sid) <= ms + soonMs) return true;
    }
    return false;
  }
}

function isTimed(stream: Stream): boolean {
  return tickOf(stream) !== Number.POSITIVE_INFINITY;
}

/** Returns the timestamp resolution of the stream's next record, in ms. */
function tickOf({ records, at }: Stream): number {
  return records[at]?.tickMs ?? 1;
}

/** Checks whether a stream's next record precedes another stream's in the same log file. */
function isBefore(stream: Stream, other: Stream): boolean {
  return stream.log === other.log && (stream.records[stream.at]?.line ?? 0) < (other.records[other.at]?.line ?? 0);
}

function lastOf({ records }: Stream): LogRecord | undefined {
  return records.at(-1);
}

/** Checks whether a record reports a refused connection. */
function isRefused({ entry, cause = "" }: LogRecord): boolean {
  return entry.kind === "unreachable" && /refused/i.test(cause);
}
