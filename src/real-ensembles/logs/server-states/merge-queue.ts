import { isBeforeStart } from "../patterns/startup-errors.ts";
import type { Entry, LogRecord, LogWarning } from "../records.ts";
import { CausalOrder } from "./causal-order.ts";
import { ConnectionWatch, isRefused } from "./connections.ts";
import { MonotonicClock, outOfOrderMs, type TimedRecord } from "./timed-record.ts";

/** After a connection breaks, the peer counts as dead if it refuses a new connection within this many ms. */
const refusalWindowMs = 5000;
/** How many records to look ahead for signs that another server is up or down. */
const maxAhead = 500;

const noServers: readonly number[] = [];

interface Stream {
  /** The order of adding, which breaks ties between equal timestamps. */
  readonly index: number;
  readonly sid: number;
  readonly log: number;
  records: LogRecord[];
  /** The next record to merge. */
  at: number;
  readonly clock: MonotonicClock;
  /** The time of that record, corrected for clock skew. Computed on first use. */
  ms: number | undefined;
  processNumber: number | undefined;
  /** The server's next log file, if any. */
  next?: Stream;
}

/**
 * Merges the log records of all servers in time order, and detects when servers die. A `Stream` holds one server's
 * records from one log file.
 */
export class MergeQueue {
  readonly #streams = new Map<number, Stream>();
  readonly #all: Stream[] = [];
  readonly #queue = new StreamQueue<Stream>((stream) => this.#timeOf(stream) as number);
  /** Each server's files that have not contributed a record yet. `has(sid)` tells whether a server has any log. */
  readonly #unstarted = new Map<number, Stream[]>();
  readonly #aheadMs: (sid: number) => number;
  readonly #warn: (warning: LogWarning) => void;
  /** For each sid, the `LogRecord.stream` that is being read now. */
  readonly #currentStreams = new Map<number, number>();
  readonly #dead = new Set<number>();
  readonly #connections = new ConnectionWatch();
  /** The last server that logged that it was leading. */
  #leader: number | undefined;
  #log = 0;
  /** True if some timestamps have no milliseconds, so `CausalOrder` is needed. */
  #isCoarse = false;
  #now = Number.NEGATIVE_INFINITY;
  readonly #order = new CausalOrder();
  /** The "Connection refused" records that are not merged yet, by the sid that refused. */
  readonly #refused = new Map<number, Set<LogRecord>>();

  /** The index of the log that supplied the last merged record. */
  get log(): number {
    return this.#log;
  }

  /** `aheadMs` returns how far a server's clock is ahead. */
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
    const newStream = {
      index: this.#all.length,
      sid,
      log,
      records: [record],
      at: 0,
      clock: new MonotonicClock(),
      ms: undefined,
      processNumber: undefined,
    };
    this.#streams.set(stream, newStream);
    this.#all.push(newStream);
    const unstartedStreams = this.#unstarted.get(sid) ?? [];
    unstartedStreams.push(newStream);
    this.#unstarted.set(sid, unstartedStreams);
    if (isTimed(newStream)) this.#queue.enqueue(newStream);
    else this.#queue.activate(newStream);
  }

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
    first.processNumber ??= this.#startStream(first, record, firstMs);
    // Ignore a second process that uses the same sid.
    if (this.#isCoarse && first.processNumber === 0) this.#order.note(record);
    if (record.entry.kind === "unreachable") this.#refused.get(record.entry.to)?.delete(record);
    this.#dead.delete(record.sid);
    if (record.entry.kind === "notification") this.#dead.delete(record.entry.from);
    this.#noteLeader(record);
    this.#connections.add(record, firstMs);
    const died = this.#deathsSeenBy(record, firstMs, first);
    this.#log = first.log;
    const { processNumber } = first;
    return died.length === 0 ? { record, ms: firstMs, processNumber } : { record, ms: firstMs, processNumber, died };
  }

  /** Activates each waiting file whose first record may be the next in time. */
  #activateDue(): void {
    let dueMs: number;
    do {
      dueMs = Number.POSITIVE_INFINITY;
      for (const stream of this.#queue.active) {
        const ms = this.#timeOf(stream) as number;
        if (!this.#waitsForOlderFile(stream, ms)) dueMs = Math.min(dueMs, ms + tickOf(stream));
      }
    } while (this.#queue.activateNext(dueMs));
  }

  #firstByTime(): Stream | undefined {
    let first: Stream | undefined;
    let firstMs = Number.POSITIVE_INFINITY;
    for (const stream of this.#queue.active) {
      const ms = this.#timeOf(stream);
      if (ms === undefined || ms > firstMs || this.#waitsForOlderFile(stream, ms)) continue;
      if (first && ms === firstMs && !isBefore(stream, first)) continue;
      first = stream;
      firstMs = ms;
    }
    return first;
  }

  #firstByCause(): Stream | undefined {
    const open: [Stream, number][] = [];
    for (const stream of this.#queue.active) {
      const ms = this.#timeOf(stream);
      if (ms !== undefined && !this.#waitsForOlderFile(stream, ms)) open.push([stream, ms]);
    }
    // `CausalOrder` looks ahead into a server's next file, which `#waitsForOlderFile` stores in `next`.
    for (const sid of this.#currentStreams.keys()) {
      const current = this.#currentStreamOf(sid) as Stream;
      if (current.at === current.records.length) continue;
      this.#unstarted.get(sid)?.findLast((stream) => this.#waitsForOlderFile(stream, this.#timeOf(stream) as number));
    }
    const ends = open.map(([stream, ms]) => (isTimed(stream) ? ms + tickOf(stream) : Number.POSITIVE_INFINITY));
    const until = Math.min(...ends);
    const candidates = open.filter(([stream, ms]) => !isTimed(stream) || ms < until);
    for (const [stream, ms] of candidates) {
      const next = stream.records[stream.at];
      if (next) stream.processNumber ??= this.#startStream(stream, next, ms);
    }
    const [first, shownMs] = this.#order.first(candidates) ?? [undefined, 0];
    if (!first) return undefined;
    // Within the second that the timestamp shows, stay as close as possible to the previous record.
    const timed = candidates.filter(([stream]) => isTimed(stream)).map(([, ms]) => ms);
    const earliestMs = isTimed(first) || timed.length === 0 ? this.#now : Math.max(this.#now, Math.min(...timed));
    this.#now = Math.max(shownMs, Math.min(earliestMs, shownMs + tickOf(first) - 1));
    return first;
  }

  /** Corrected for clock skew. Within a log, it never decreases. */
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

  /** After log rotation, a file waits until the server's previous file is read. Also sets that file's `next`. */
  #waitsForOlderFile(stream: Stream, ms: number): boolean {
    if (stream.processNumber !== undefined) return false;
    const current = this.#currentStreamOf(stream.sid);
    if (!current || current.at >= current.records.length) return false;
    if (!this.#endsBy(current, ms, stream.records[stream.at])) return false;
    current.next = stream;
    return true;
  }

  #currentStreamOf(sid: number): Stream | undefined {
    const stream = this.#currentStreams.get(sid);
    return stream === undefined ? undefined : this.#streams.get(stream);
  }

  /** Whether a file ends before `ms`, when the server's next file begins. Threads can make them overlap slightly. */
  #endsBy(stream: Stream, ms: number, first: LogRecord | undefined): boolean {
    const last = lastOf(stream);
    if (!last || stream.at >= stream.records.length) return true;
    const slackMs = first?.tickMs !== undefined && first.entry.kind === "start" ? 0 : outOfOrderMs;
    return last.ms - this.#aheadMs(stream.sid) + stream.clock.setBackMs <= ms + slackMs;
  }

  /**
   * Returns the process number: normally 0, but higher if the file overlaps in time with another log of the same sid.
   */
  #startStream(stream: Stream, record: LogRecord, ms: number): number {
    const { sid, file, line } = record;
    const unstartedStreams = this.#unstarted.get(stream.sid) as Stream[];
    unstartedStreams.splice(unstartedStreams.indexOf(stream), 1);
    const current = this.#currentStreamOf(sid);
    if (!current || this.#endsBy(current, ms, record)) {
      this.#currentStreams.set(sid, record.stream);
      return 0;
    }
    this.#warn({ file, line, kind: "same-server", args: [sid, lastOf(current)?.file ?? ""] });
    const claims = this.#all.filter((other) => other.sid === sid && other.processNumber !== undefined);
    return claims.filter((other) => other !== stream).length;
  }

  #noteLeader({ sid, entry }: LogRecord): void {
    if ((entry.kind === "state" || entry.kind === "phase") && entry.state === "LEADING") this.#leader = sid;
  }

  /** If the leader is dead, other silent servers can count as dead too. */
  #deathsSeenBy(record: LogRecord, ms: number, stream: Stream): readonly number[] {
    const died = this.#findStopped(record, ms, stream);
    for (const sid of died) this.#dead.add(sid);
    if (this.#leader === undefined || !died.includes(this.#leader)) return died;
    const silent = this.#silentAfterLeaderDied(record.entry.kind === "start");
    for (const sid of silent) this.#dead.add(sid);
    return [...died, ...silent];
  }

  /** A server has stopped if it closes or refuses a connection, and its process logs nothing more. */
  #findStopped(record: LogRecord, ms: number, stream: Stream): readonly number[] {
    const { entry, sid: by } = record;
    switch (entry.kind) {
      case "start":
      case "look":
        // A server connects to all its peers when it starts or begins an election.
        if (stream.processNumber !== 0) return noServers;
        return this.#refusingServers(stream).filter((sid) => this.#isRefusalProof(sid, by));
      case "unreachable":
        return isRefused(record) && this.#isRefusalProof(entry.to, by) ? [entry.to] : noServers;
      case "broken": {
        const isRefusing = this.#isRefusedSoon(entry.to, ms) && this.#isRefusalProof(entry.to, by);
        return isRefusing || this.#isClosedByStop(entry.to, record, ms) ? [entry.to] : noServers;
      }
      default:
        return noServers;
    }
  }

  /** Nobody reconnects to a follower that stopped, so the end of its connections is the only sign. */
  #isClosedByStop(sid: number, broken: LogRecord, ms: number): boolean {
    if (this.#dead.has(sid) || !this.#connections.isClosedUnnoticed(sid, broken, ms)) return false;
    const next = this.#nextOf(sid) ?? firstAfterConfig(this.#nextFileOf(sid));
    if (next) return next.entry.kind === "start";
    // The log may have been copied earlier than the others. A firewall can reset a connection, but does not close it.
    return /EOFException/.test(broken.cause ?? "") && !this.#sendsLaterVote(sid);
  }

  #nextFileOf(sid: number): Stream | undefined {
    let next: Stream | undefined;
    for (const stream of this.#unstarted.get(sid) ?? []) {
      if (!next || (this.#timeOf(stream) as number) < (this.#timeOf(next) as number)) next = stream;
    }
    return next;
  }

  /** Whether `sid` is down, given that it refuses the connections of `by`. */
  #isRefusalProof(sid: number, by: number): boolean {
    if (!this.#mayBeGone(sid) || this.#connections.refusesWhileRunning(sid, by)) return false;
    // A firewall that rejects packets resets the open connection, and then refuses new ones.
    if (!this.#unstarted.has(sid) && this.#connections.wasReset(sid, by)) return false;
    // A peer that has never reached `sid` may have the wrong address, so `sid` is up if another peer is connected.
    if (!this.#connections.hasNeverReached(sid, by)) return true;
    return this.#connections.connectedTo(sid).every((other) => this.#nextOf(other)?.entry.kind === "start");
  }

  /**
   * A running server would log that it lost its leader, so one whose next record is a restart died with the leader. If
   * time has passed since then (`isLater`), servers whose logs have ended count too.
   */
  #silentAfterLeaderDied(isLater: boolean): number[] {
    return [...this.#currentStreams.keys()].filter((sid) => {
      const next = this.#nextOf(sid);
      return !this.#dead.has(sid) && (next ? next.entry.kind === "start" : isLater && !this.#sendsLaterVote(sid));
    });
  }

  #sendsLaterVote(sid: number): boolean {
    return this.#all.some(({ records, at }) =>
      records.slice(at, at + maxAhead).some(({ entry }) => entry.kind === "notification" && entry.from === sid),
    );
  }

  #nextOf(sid: number): LogRecord | undefined {
    return firstAfterConfig(this.#currentStreamOf(sid));
  }

  /** The peers that refuse this server's next connection attempt. */
  #refusingServers({ records, at }: Stream): number[] {
    // The search is slow. Skip it if every refusing server is known to be dead, or is still logging.
    if (![...this.#refused.keys()].some((sid) => this.#mayBeGone(sid))) return [];
    const first = new Map<number, boolean>();
    for (const record of records.slice(at, at + maxAhead)) {
      const { entry } = record;
      if (entry.kind === "start") break;
      const sid = peerOf(entry);
      if (sid !== undefined && !first.has(sid)) first.set(sid, isRefused(record));
    }
    return [...first].flatMap(([sid, isGone]) => (isGone ? [sid] : []));
  }

  #mayBeGone(sid: number): boolean {
    return !this.#dead.has(sid) && this.#isSilent(sid);
  }

  /** True if the server has no log, its log has ended, or its next record is a restart. */
  #isSilent(sid: number): boolean {
    if (!this.#currentStreamOf(sid)) return !this.#unstarted.has(sid);
    const next = this.#nextOf(sid);
    return !next || next.entry.kind === "start";
  }

  #isRefusedSoon(to: number, ms: number): boolean {
    for (const record of this.#refused.get(to) ?? []) {
      if (record.ms - this.#aheadMs(record.sid) <= ms + refusalWindowMs) return true;
    }
    return false;
  }
}

function peerOf(entry: Entry): number | undefined {
  if (entry.kind === "notification") return entry.from;
  return "to" in entry ? entry.to : undefined;
}

function isTimed(stream: Stream): boolean {
  return tickOf(stream) !== Number.POSITIVE_INFINITY;
}

/** Returns the precision of a log's next timestamp, in ms: 1, 1000, or Infinity if there is no timestamp. */
function tickOf({ records, at }: Stream): number {
  return records[at]?.tickMs ?? 1;
}

function isBefore(stream: Stream, other: Stream): boolean {
  return stream.log === other.log && (stream.records[stream.at]?.line ?? 0) < (other.records[other.at]?.line ?? 0);
}

function lastOf({ records }: Stream): LogRecord | undefined {
  return records.at(-1);
}

/** The next record, skipping the configuration that a starting server logs before its start message. */
function firstAfterConfig(stream: Stream | undefined): LogRecord | undefined {
  const { records = [], at = 0 } = stream ?? {};
  for (let next = at; next < Math.min(records.length, at + maxAhead); next++) {
    const record = records[next] as LogRecord;
    if (record.entry.kind === "start") return record;
    if (!isBeforeStart(record.entry)) break;
  }
  return records[at];
}

/** Only active logs are searched for the next record, so the merge stays fast with thousands of files. */
class StreamQueue<T extends { readonly index: number }> {
  readonly #startMsOf: (stream: T) => number;
  readonly #active: T[] = [];
  /** The logs that begin later, sorted latest first, so that `pop` returns the next one. */
  readonly #pending: T[] = [];
  #isSorted = true;

  /** `startMsOf` returns the time of a log's first record. It is not called until `activateNext`. */
  constructor(startMsOf: (stream: T) => number) {
    this.#startMsOf = startMsOf;
  }

  /** Sorted by `index`. */
  get active(): readonly T[] {
    return this.#active;
  }

  enqueue(stream: T): void {
    this.#pending.push(stream);
    this.#isSorted = false;
  }

  /** Activates the earliest pending log, unless it starts after `ms`. Returns true if it did. */
  activateNext(ms: number): boolean {
    if (!this.#isSorted) this.#pending.sort((a, b) => this.#startMsOf(b) - this.#startMsOf(a));
    this.#isSorted = true;
    const next = this.#pending.at(-1);
    if (!next || this.#startMsOf(next) > ms) return false;
    this.#pending.pop();
    this.activate(next);
    return true;
  }

  /** The log must not be active or pending already. */
  activate(stream: T): void {
    this.#active.splice(this.#active.findLastIndex(({ index }) => index < stream.index) + 1, 0, stream);
  }

  deactivate(stream: T): void {
    this.#active.splice(this.#active.indexOf(stream), 1);
  }
}
