import type { LogRecord, LogWarning } from "../model/log-record-types.ts";
import { isBeforeStart } from "../patterns/startup-errors.ts";
import { MonotonicClock, outOfOrderMs } from "../time/keep-timestamps-increasing.ts";
import { CausalOrder } from "./causal-order.ts";
import { StreamQueue } from "./next-log.ts";
import type { TimedRecord } from "./timestamped-log-record.ts";

/** After a connection breaks, the peer counts as dead if it refuses a new connection within this many ms. */
const refusalWindowMs = 5000;
/** How many records to look ahead in a server's log, when searching for signs that another server is up or down. */
const maxAhead = 500;

const noServers: readonly number[] = [];

interface Stream {
  /** The order in which this log was added. It breaks ties between records with equal timestamps. */
  readonly index: number;
  readonly sid: number;
  /** The index of the log file that these records come from. */
  readonly log: number;
  records: LogRecord[];
  /** The index in `records` of the next log record to merge. */
  at: number;
  readonly clock: MonotonicClock;
  /** The time of the next log record to merge, in ms, corrected for clock skew. Computed on first use. */
  ms: number | undefined;
  processNumber: number | undefined;
  /** The records of this server's next log file, if its log continues in another file. */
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
  /**
   * For each sid, the server's log files that have not yet contributed a record to the timeline. The key stays when its
   * list becomes empty, so `has(sid)` tells whether a server has any log.
   */
  readonly #unstarted = new Map<number, Stream[]>();
  readonly #aheadMs: (sid: number) => number;
  readonly #warn: (warning: LogWarning) => void;
  /**
   * A server can have several log files. This maps each sid to the id (`LogRecord.stream`) of the one that is being
   * read now.
   */
  readonly #currentStreams = new Map<number, number>();
  readonly #dead = new Set<number>();
  /**
   * Whether server a is connected to server b, as `#links.get(a).get(b)`: true after a vote arrives, false after a
   * disconnect.
   */
  readonly #links = new Map<number, Map<number, boolean>>();
  /** The last server that logged that it was leading. */
  #leader: number | undefined;
  #log = 0;
  /**
   * True if some log timestamps have no milliseconds. Time alone is then too coarse to sort the records, so they are
   * also sorted by cause and effect (`CausalOrder`).
   */
  #isCoarse = false;
  #now = Number.NEGATIVE_INFINITY;
  readonly #order = new CausalOrder();
  /**
   * The "Connection refused" log records that have been read but are not in the timeline yet. The key is the sid of the
   * server that refused the connection.
   */
  readonly #refused = new Map<number, Set<LogRecord>>();

  /** The index of the log file that supplied the most recently merged record. */
  get log(): number {
    return this.#log;
  }

  /** @param aheadMs returns by how many ms a server's clock is ahead, to correct its timestamps */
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
    first.processNumber ??= this.#startStream(first, record, firstMs);
    // Tell `#order` about this record, so that it knows which votes and elections have already happened. Ignore records
    // from a second process that uses the same sid.
    if (this.#isCoarse && first.processNumber === 0) this.#order.note(record);
    if (record.entry.kind === "unreachable") this.#refused.get(record.entry.to)?.delete(record);
    this.#dead.delete(record.sid);
    if (record.entry.kind === "notification") this.#dead.delete(record.entry.from);
    this.#link(record);
    const died = this.#deathsSeenBy(record, firstMs, first);
    this.#log = first.log;
    const { processNumber } = first;
    return died.length === 0 ? { record, ms: firstMs, processNumber } : { record, ms: firstMs, processNumber, died };
  }

  /** Starts reading from each waiting log file whose first record may be the next one in time order. */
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

  /** Returns the server log whose next record has the earliest timestamp. */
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

  /**
   * Chooses the log that supplies the timeline's next record, when timestamps are too coarse to decide. It relies on
   * cause and effect: for example, a vote is sent before it is received.
   */
  #firstByCause(): Stream | undefined {
    const open: [Stream, number][] = [];
    for (const stream of this.#queue.active) {
      const ms = this.#timeOf(stream);
      if (ms !== undefined && !this.#waitsForOlderFile(stream, ms)) open.push([stream, ms]);
    }
    // A server's log can continue in another file, and `CausalOrder` needs to look ahead into that file. Call
    // `#waitsForOlderFile` for its side effect: it stores the following file in `next`.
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
    // The timestamp may show only whole seconds, so choose a time in ms within that second. Keep it as close as
    // possible to the time of the previous record.
    const timed = candidates.filter(([stream]) => isTimed(stream)).map(([, ms]) => ms);
    const earliestMs = isTimed(first) || timed.length === 0 ? this.#now : Math.max(this.#now, Math.min(...timed));
    this.#now = Math.max(shownMs, Math.min(earliestMs, shownMs + tickOf(first) - 1));
    return first;
  }

  /** Returns the time of a log's next record in ms, corrected for clock skew. Within a log, it never decreases. */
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

  /**
   * Checks whether a log file must wait because the same server's previous file still has unread records. This happens
   * with log rotation. As a side effect, the waiting file is stored in the previous file's `next`.
   */
  #waitsForOlderFile(stream: Stream, ms: number): boolean {
    if (stream.processNumber !== undefined) return false;
    const current = this.#currentStreamOf(stream.sid);
    if (!current || current.at >= current.records.length) return false;
    if (!this.#endsBy(current, ms, stream.records[stream.at])) return false;
    current.next = stream;
    return true;
  }

  #currentStreamOf(sid: number): Stream | undefined {
    return this.#streams.get(this.#currentStreams.get(sid) ?? -1);
  }

  /**
   * Checks whether a server's log file ends before the time `ms`, at which another of its files begins. An overlap of
   * up to `outOfOrderMs` is usually tolerated, because threads can log slightly out of order.
   */
  #endsBy(stream: Stream, ms: number, first: LogRecord | undefined): boolean {
    const last = lastOf(stream);
    if (!last || stream.at >= stream.records.length) return true;
    const slackMs = first?.tickMs !== undefined && first.entry.kind === "start" ? 0 : outOfOrderMs;
    return last.ms - this.#aheadMs(stream.sid) + stream.clock.setBackMs <= ms + slackMs;
  }

  /**
   * Registers a log file when its first record is reached, and returns a number for the process that wrote it.
   *
   * The number is normally 0. If the file overlaps in time with another log of the same sid, two processes share that
   * sid. The user then gets a warning, and the number is 1 or higher.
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

  #link({ sid, entry }: LogRecord): void {
    if ((entry.kind === "state" || entry.kind === "phase") && entry.state === "LEADING") this.#leader = sid;
    if (entry.kind === "start") this.#links.set(sid, new Map());
    else if (entry.kind === "notification" && entry.from !== sid) this.#links.get(sid)?.set(entry.from, true);
    else if (entry.kind === "broken") this.#links.get(sid)?.set(entry.to, false);
  }

  /**
   * Returns the sids of the servers that are newly found to be dead at this log record.
   *
   * The main sign is that a server refuses connections and its process logs nothing more. If the leader is dead, other
   * servers that log nothing more can count as dead too.
   */
  #deathsSeenBy(record: LogRecord, ms: number, stream: Stream): readonly number[] {
    const { entry } = record;
    const isLost = entry.kind === "broken" || entry.kind === "unreachable";
    // A server connects to all its peers when it starts or begins an election. So these are good moments to find dead
    // peers.
    const begins = stream.processNumber === 0 && (entry.kind === "start" || entry.kind === "look");
    if (!isLost && !begins) return noServers;
    const suspects = isLost ? [entry.to] : this.#refusingServers(stream);
    const isSure = !isLost || isRefused(record) || (entry.kind === "broken" && this.#isRefusedSoon(entry.to, ms));
    const died = isSure ? suspects.filter((sid) => this.#mayBeGone(sid) && this.#isReallyDown(sid, record.sid)) : [];
    for (const sid of died) this.#dead.add(sid);
    if (this.#leader === undefined || !died.includes(this.#leader)) return died;
    const silent = this.#silentAfterLeaderDied(entry.kind === "start");
    for (const sid of silent) this.#dead.add(sid);
    return [...died, ...silent];
  }

  /**
   * Decides whether a server (`sid`) is down, after a peer (`by`) has failed to connect to it.
   *
   * A peer that has never reached the server may simply have the wrong address. In that case, the server counts as up
   * while any other peer is connected to it.
   */
  #isReallyDown(sid: number, by: number): boolean {
    if (this.#links.get(by)?.has(sid) !== false) return true;
    return ![...this.#links].some(([other, links]) => links.get(sid) && this.#nextOf(other)?.entry.kind !== "start");
  }

  /**
   * Finds the servers that seem to have died together with the leader. A running server would log that it lost its
   * leader. So a server counts as dead if the next thing in its log is a restart.
   *
   * @param isLater true if some time has passed since the leader died. In that case, servers whose logs have simply
   *   ended count as dead too.
   */
  #silentAfterLeaderDied(isLater: boolean): number[] {
    return [...this.#currentStreams.keys()].filter((sid) => {
      const next = this.#nextOf(sid);
      return !this.#dead.has(sid) && (next ? next.entry.kind === "start" : isLater && !this.#sendsLaterVote(sid));
    });
  }

  /** Looks ahead in all servers' logs, and checks whether any of them receives another vote from server `sid`. */
  #sendsLaterVote(sid: number): boolean {
    return this.#all.some(({ records, at }) =>
      records.slice(at, at + maxAhead).some(({ entry }) => entry.kind === "notification" && entry.from === sid),
    );
  }

  /**
   * Returns the next unread record in a server's log.
   *
   * A starting server logs its configuration before its start message. If those lines come next, the start message is
   * returned instead.
   */
  #nextOf(sid: number): LogRecord | undefined {
    const { records = [], at = 0 } = this.#currentStreamOf(sid) ?? {};
    for (let next = at; next < Math.min(records.length, at + maxAhead); next++) {
      const record = records[next] as LogRecord;
      if (record.entry.kind === "start") return record;
      if (!isBeforeStart(record.entry)) break;
    }
    return records[at];
  }

  /** Looks ahead in one server's log, and returns the peers that refuse its next connection attempt. */
  #refusingServers({ records, at }: Stream): number[] {
    // Searching the log below is slow. Skip it if every server that refuses connections is either known to be dead
    // already or still writing to its own log.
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

  /**
   * Checks whether there are no more log lines from a server's current process. This is true in three cases: the server
   * has no log, its log has ended, or its next record is a restart.
   */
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

function isTimed(stream: Stream): boolean {
  return tickOf(stream) !== Number.POSITIVE_INFINITY;
}

/** Returns the precision of a log's next timestamp, in ms: 1, 1000, or Infinity if there is no timestamp. */
function tickOf({ records, at }: Stream): number {
  return records[at]?.tickMs ?? 1;
}

/** Checks whether the next record of `stream` comes before that of `other` in the same log file. */
function isBefore(stream: Stream, other: Stream): boolean {
  return stream.log === other.log && (stream.records[stream.at]?.line ?? 0) < (other.records[other.at]?.line ?? 0);
}

function lastOf({ records }: Stream): LogRecord | undefined {
  return records.at(-1);
}

function isRefused({ entry, cause = "" }: LogRecord): boolean {
  return entry.kind === "unreachable" && /refused/i.test(cause);
}
