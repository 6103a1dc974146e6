import { isBeforeStart } from "../messages/startup-errors.ts";
import type { LogRecord, LogWarning } from "../model/record.ts";
import { MonotonicClock, outOfOrderMs } from "../time/monotonic-clock.ts";
import { CausalOrder } from "./causal-order.ts";
import { StreamQueue } from "./stream-queue.ts";
import type { TimedRecord } from "./timed.ts";

/** How soon after a broken connection others are turned away by a server that is gone. */
const soonMs = 5000;
/** So many records of a server are looked at for whom it finds gone. */
const maxAhead = 500;

const nobody: readonly number[] = [];

interface Stream {
  /** Position among all streams; it decides ties. */
  readonly index: number;
  readonly sid: number;
  /** Index of the log that it is from. */
  readonly log: number;
  records: LogRecord[];
  /** Of the first record that has not been taken. */
  at: number;
  readonly clock: MonotonicClock;
  /** When that was written, by the common clock; undefined until somebody asks. */
  ms: number | undefined;
  claimant: number | undefined;
  /** That which goes on where it ends. */
  next?: Stream;
}

/** The records that are held of each stream, and which comes next. */
export class MergeQueue {
  readonly #streams = new Map<number, Stream>();
  /** The same without their numbers. */
  readonly #all: Stream[] = [];
  readonly #queue = new StreamQueue<Stream>((stream) => this.#timeOf(stream) as number);
  /** By sid: its streams that have not claimed the sid yet. Every sid that has a stream has an entry. */
  readonly #unclaimed = new Map<number, Stream[]>();
  readonly #aheadMs: (sid: number) => number;
  readonly #warn: (warning: LogWarning) => void;
  /** By sid: the stream that speaks for it. */
  readonly #holders = new Map<number, number>();
  readonly #dead = new Set<number>();
  /** By sid, of those that were seen to start: whom they have heard since, and whether the connection still stands. */
  readonly #links = new Map<number, Map<number, boolean>>();
  /** Who was the last to lead, by its own log. */
  #leader: number | undefined;
  #log = 0;
  /** Whether some records do not show ms, and when the last one was written then, by the common clock. */
  #isCoarse = false;
  #now = Number.NEGATIVE_INFINITY;
  readonly #order = new CausalOrder();
  /** By sid: the records to come that say that it turned somebody away. */
  readonly #refused = new Map<number, Set<LogRecord>>();

  /** The log that the last record was from which was taken. */
  get log(): number {
    return this.#log;
  }

  /** @param aheadMs how far the clock of a server is ahead */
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

  /** All records that are held, or those of one log. */
  held(log?: number): LogRecord[] {
    const streams = this.#all.filter((stream) => log === undefined || stream.log === log);
    return streams.flatMap(({ records, at }) => records.slice(at));
  }

  /** The earliest record. */
  take(): TimedRecord | undefined {
    this.#activateDue();
    const first = this.#isCoarse ? this.#firstByCause() : this.#firstByTime();
    const record = first?.records[first.at];
    if (!first || !record) return undefined;
    const firstMs = this.#isCoarse ? this.#now : (first.ms as number);
    this.#advance(first);
    first.claimant ??= this.#claim(first, record, firstMs);
    // Who only claims a sid has no part in what its server does.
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

  /** The stream with the earliest record. */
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

  /** The same where clocks show less than ms: of those that may be the earliest, the one that causes the others. It sets `#now`. */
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
    // Within a tick of its clock nothing was before what is told already; a log without times has those of the others.
    const timed = near.filter(([stream]) => isTimed(stream)).map(([, ms]) => ms);
    const least = isTimed(first) || timed.length === 0 ? this.#now : Math.max(this.#now, Math.min(...timed));
    this.#now = Math.max(shownMs, Math.min(least, shownMs + tickOf(first) - 1));
    return first;
  }

  /** When the stream's next record was written, by the common clock: never before the one that it follows. */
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

  /** Whether it goes on where another file ends: what that still has comes first, for it may be of the same ms. */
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
   * Whether a stream has no more records, as far as they are held, than such as are about as old as the first of another one, of
   * which whole seconds tell enough where a process starts.
   */
  #endsBy(stream: Stream, ms: number, first: LogRecord | undefined): boolean {
    const last = lastOf(stream);
    if (!last || stream.at >= stream.records.length) return true;
    const slackMs = first?.tickMs !== undefined && first.entry.kind === "start" ? 0 : outOfOrderMs;
    return last.ms - this.#aheadMs(stream.sid) + stream.clock.putBackMs <= ms + slackMs;
  }

  /**
   * Whether the stream speaks for its server, as the one before it did that has ended, or only claims to: 0, or how
   * many claim the same sid.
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

  /** The servers that a record shows to be gone: others lose them, and their own logs end or begin anew. */
  #deathsSeenBy(record: LogRecord, ms: number, stream: Stream): readonly number[] {
    const { entry } = record;
    const isLost = entry.kind === "broken" || entry.kind === "unreachable";
    // Who starts, or looks for a leader, finds out at once who is gone by then.
    const begins = stream.claimant === 0 && (entry.kind === "start" || entry.kind === "look");
    if (!isLost && !begins) return nobody;
    const missed = isLost ? [entry.to] : this.#turnedAwayBy(stream);
    const isSure = !isLost || isRefused(record) || (entry.kind === "broken" && this.#isRefusedSoon(entry.to, ms));
    const died = isSure ? missed.filter((sid) => this.#mayBeGone(sid) && this.#isMissed(sid, record.sid)) : [];
    for (const sid of died) this.#dead.add(sid);
    if (this.#leader === undefined || !died.includes(this.#leader)) return died;
    const mute = this.#mute(entry.kind === "start");
    for (const sid of mute) this.#dead.add(sid);
    return [...died, ...mute];
  }

  /** Who has never reached a server, as others do, calls it at a wrong place; those that are gone themselves do not count. */
  #isMissed(sid: number, by: number): boolean {
    if (this.#links.get(by)?.has(sid) !== false) return true;
    return ![...this.#links].some(([other, links]) => links.get(sid) && this.#nextOf(other)?.entry.kind !== "start");
  }

  /**
   * Whose logs say nothing more when their leader is gone: they are gone as well.
   *
   * @param isLater whether it must have gone some time ago; else a log that is still being written may say it yet
   */
  #mute(isLater: boolean): number[] {
    return [...this.#holders.keys()].filter((sid) => {
      const next = this.#nextOf(sid);
      return !this.#dead.has(sid) && (next ? next.entry.kind === "start" : isLater && !this.#isHeard(sid));
    });
  }

  /** Whether others hear it from here on. */
  #isHeard(sid: number): boolean {
    return this.#all.some(({ records, at }) =>
      records.slice(at, at + maxAhead).some(({ entry }) => entry.kind === "notification" && entry.from === sid),
    );
  }

  /** What a server says next; of a process that begins, that it starts. */
  #nextOf(sid: number): LogRecord | undefined {
    const { records = [], at = 0 } = this.#holderOf(sid) ?? {};
    for (let next = at; next < Math.min(records.length, at + maxAhead); next++) {
      const record = records[next] as LogRecord;
      if (record.entry.kind === "start") return record;
      if (!isBeforeStart(record.entry)) break;
    }
    return records[at];
  }

  /** Of whom the first that a server finds from here on is that nobody is there. */
  #turnedAwayBy({ records, at }: Stream): number[] {
    // As a rule there is nobody of whom it could.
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

  /** Whether its log has nothing more of the same process, or there is none. */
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

/** How finely the time of its next record is known, in ms. */
function tickOf({ records, at }: Stream): number {
  return records[at]?.tickMs ?? 1;
}

/** Whether its next record stands before that of another stream in the same log. */
function isBefore(stream: Stream, other: Stream): boolean {
  return stream.log === other.log && (stream.records[stream.at]?.line ?? 0) < (other.records[other.at]?.line ?? 0);
}

function lastOf({ records }: Stream): LogRecord | undefined {
  return records.at(-1);
}

/** Whether a record says that somebody was turned away. */
function isRefused({ entry, cause = "" }: LogRecord): boolean {
  return entry.kind === "unreachable" && /refused/i.test(cause);
}
