import type { LogRecord, LogWarning } from "../model/record.ts";
import { isBeforeStart } from "../patterns/startup-errors.ts";
import { MonotonicClock, outOfOrderMs } from "../time/monotonic-clock.ts";
import { CausalOrder } from "./causal-order.ts";
import { StreamQueue } from "./logs-being-merged.ts";
import type { TimedRecord } from "./timed-record.ts";

/**
 * If a connection to a server breaks and a new connection is refused within this many ms, that server counts as dead.
 */
const soonMs = 5000;
/** How many of a server's upcoming log records are searched to find out which servers are up or down. */
const maxAhead = 500;

const noServers: readonly number[] = [];

interface Stream {
  /**
   * The position of this server log among all logs, in the order in which they were added. It decides the order of
   * records with equal timestamps.
   */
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
  claimant: number | undefined;
  /** The records from this server's next log file, if its log was rolled. */
  next?: Stream;
}

/**
 * Buffers the log records of all servers and merges them chronologically. It also detects when servers die. A "stream"
 * here is one server's records in one log.
 */
export class MergeQueue {
  readonly #streams = new Map<number, Stream>();
  /**
   * The buffered records of every log, with one entry per server and log file, in the order in which they were added.
   */
  readonly #all: Stream[] = [];
  readonly #queue = new StreamQueue<Stream>((stream) => this.#timeOf(stream) as number);
  /**
   * The logs whose merging has not started yet, keyed by the server's sid. Every server that has a log has an entry,
   * even if its list is now empty.
   */
  readonly #unclaimed = new Map<number, Stream[]>();
  readonly #aheadMs: (sid: number) => number;
  readonly #warn: (warning: LogWarning) => void;
  /** By sid: the `LogRecord.stream` number of the log that is currently being merged for that server. */
  readonly #holders = new Map<number, number>();
  readonly #dead = new Set<number>();
  /**
   * The state of the election connections. `#links.get(a).get(b)` is true if server a has heard from b, and false if
   * that connection has since broken. Only servers whose start is in the logs have an entry.
   */
  readonly #links = new Map<number, Map<number, boolean>>();
  /** The last server that logged that it was leading. */
  #leader: number | undefined;
  #log = 0;
  /**
   * True if some log timestamps have no milliseconds. Records are then ordered by cause and effect (`CausalOrder`), and
   * `#now` holds the time assigned to the last merged record.
   */
  #isCoarse = false;
  #now = Number.NEGATIVE_INFINITY;
  readonly #order = new CausalOrder();
  /** The unmerged log records that report a refused connection, keyed by the sid of the server that refused it. */
  readonly #refused = new Map<number, Set<LogRecord>>();

  /** The index of the log from which the last record was taken. */
  get log(): number {
    return this.#log;
  }

  /**
   * Creates an empty queue.
   *
   * @param aheadMs returns by how many ms a server's clock is ahead, to correct its timestamps
   */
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
    // Pass the record to the causal ordering, unless it comes from a second process that uses the same sid as another
    // log.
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

  /**
   * Adds to the merge every waiting log whose first record could be the next one in time. A timestamp in whole seconds
   * counts as any time within that second.
   */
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

  /** Returns the server log whose next record has the earliest timestamp. */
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

  /**
   * Returns the server log that supplies the next record, for logs whose timestamps have no milliseconds. The order is
   * decided by cause and effect. Also stores that record's time in `#now`.
   */
  #firstByCause(): Stream | undefined {
    const open: [Stream, number][] = [];
    for (const stream of this.#queue.active) {
      const ms = this.#timeOf(stream);
      if (ms !== undefined && !this.#waits(stream, ms)) open.push([stream, ms]);
    }
    // If a server's log was rolled, link its current file to the next file, so that looking ahead can continue there.
    // `#waits` is called for its side effect, which sets the link.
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
    // Assign the record an exact time. The time must lie within the second that its timestamp shows, and should not
    // precede the previous record. A record without a timestamp takes its time from the other logs.
    const timed = near.filter(([stream]) => isTimed(stream)).map(([, ms]) => ms);
    const least = isTimed(first) || timed.length === 0 ? this.#now : Math.max(this.#now, Math.min(...timed));
    this.#now = Math.max(shownMs, Math.min(least, shownMs + tickOf(first) - 1));
    return first;
  }

  /**
   * Returns the time of the next record in a server's log, in ms. The time is corrected for clock skew, and is never
   * earlier than that of the log's previous record.
   */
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
   * Checks whether this log file must wait for an earlier file of the same server. After a log is rolled, all records
   * of the old file come first, even if the timestamps are equal.
   */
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
   * Checks whether a server's log ends before another log of the same server begins. `first` is the other log's first
   * record, and `ms` is that record's time. A small overlap is tolerated, except if `first` is a process start with a
   * timestamp in whole seconds.
   */
  #endsBy(stream: Stream, ms: number, first: LogRecord | undefined): boolean {
    const last = lastOf(stream);
    if (!last || stream.at >= stream.records.length) return true;
    const slackMs = first?.tickMs !== undefined && first.entry.kind === "start" ? 0 : outOfOrderMs;
    return last.ms - this.#aheadMs(stream.sid) + stream.clock.putBackMs <= ms + slackMs;
  }

  /**
   * Makes this log the current log of its server, and returns 0. If another log with the same sid covers the same time,
   * two processes are using that sid. In that case, warns and returns a number above 0 that identifies this extra log.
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
   * Returns the sids of the servers whose death this log record reveals. A server counts as dead if a connection to it
   * is refused and its own log ends or shows a restart.
   */
  #deathsSeenBy(record: LogRecord, ms: number, stream: Stream): readonly number[] {
    const { entry } = record;
    const isLost = entry.kind === "broken" || entry.kind === "unreachable";
    // A server connects to every peer when it starts or begins an election. Such a record can therefore reveal which
    // peers are down.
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
   * Checks whether a failed connection from server `by` to server `sid` means that `sid` is down. Returns false if `by`
   * has never reached `sid`, while another running server is connected to `sid`. In that case, `by` probably has a
   * wrong address.
   */
  #isMissed(sid: number, by: number): boolean {
    if (this.#links.get(by)?.has(sid) !== false) return true;
    return ![...this.#links].some(([other, links]) => links.get(sid) && this.#nextOf(other)?.entry.kind !== "start");
  }

  /**
   * Returns the servers that must have died together with the leader. A running server would log the loss of its
   * leader, but these servers log nothing.
   *
   * @param isLater true if the leader died some time ago. If false, a log that just ends proves nothing, because more
   * lines may still arrive.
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

  /**
   * Returns a server's next unmerged log record. If the next records are the configuration messages of a restart,
   * returns the `start` record that follows them.
   */
  #nextOf(sid: number): LogRecord | undefined {
    const { records = [], at = 0 } = this.#holderOf(sid) ?? {};
    for (let next = at; next < Math.min(records.length, at + maxAhead); next++) {
      const record = records[next] as LogRecord;
      if (record.entry.kind === "start") return record;
      if (!isBeforeStart(record.entry)) break;
    }
    return records[at];
  }

  /** Looks ahead in one server's log, and returns the peers that refuse its next connection attempt. */
  #refusingServers({ records, at }: Stream): number[] {
    // Skip the search unless some buffered record reports a refused connection to a server that may be down. Usually
    // there is none.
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
   * Checks whether nothing more will be read from the server's current process: the server has no log, its log has
   * ended, or it restarts next.
   */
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

/** Returns the timestamp resolution of the next record in a server's log, in ms. */
function tickOf({ records, at }: Stream): number {
  return records[at]?.tickMs ?? 1;
}

/**
 * Checks whether the next record of `stream` is on an earlier line than the next record of `other`. Returns false if
 * the two are in different files.
 */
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
