import type { LogRecord } from "../records.ts";
import { estimateClockSkew, toTimeOfDaySkew } from "./clock-skew.ts";
import { MergeQueue } from "./merge-queue.ts";
import type { TimedRecord } from "./timed-record.ts";

/** How many records of all logs are read first, to identify the servers and estimate the clock skew. */
export const totalReadAhead = 200_000;
export const readAheadPerLog = 20_000;
/** The lookahead per log during the merge, which shows whether a server has stopped logging. A small one is faster. */
const laterReadAhead = 600;

export type RecordBatches = AsyncGenerator<readonly LogRecord[]>;

interface Log {
  readonly index: number;
  readonly batches: RecordBatches;
  done: boolean;
  /** How many of its records are in memory. */
  held: number;
}

/** Merges several logs in time order, correcting for clock skew. Only a small part of each log is kept in memory. */
export class MergedLogs {
  readonly #logs: Log[];
  readonly #streams: MergeQueue;
  /** Set when a live log has no new data yet, until `read` has reported that. */
  #isAwaitingData = false;
  #readAhead = readAheadPerLog;
  /** How many ms each server's clock is ahead. */
  skew: ReadonlyMap<number, number> = new Map();
  /** The skew for display, without whole days if the logs have no dates. */
  clocksApart: ReadonlyMap<number, number> = new Map();

  constructor(
    logs: readonly RecordBatches[],
    processNumberOf = (_stream: number) => 0,
    lastLineMs = (_sid: number) => Number.NEGATIVE_INFINITY,
  ) {
    this.#logs = logs.map((batches, index) => ({ index, batches, done: false, held: 0 }));
    this.#streams = new MergeQueue((sid) => this.skew.get(sid) ?? 0, processNumberOf, lastLineMs);
  }

  /** Reads and returns the first records of every log, and estimates the clock skew. */
  async open(): Promise<readonly LogRecord[]> {
    for (const log of this.#logs) {
      do await this.#fill(log);
      while (!log.done && log.held === 0);
    }
    this.#readAhead = laterReadAhead;
    const records = this.#streams.held();
    this.skew = estimateClockSkew(records);
    this.clocksApart = records.every(({ at }) => /^\d\d?:/.test(at)) ? toTimeOfDaySkew(this.skew) : this.skew;
    return records;
  }

  /** Yields all log records chronologically, in batches. An empty batch means that a live log has no new data yet. */
  async *read(): AsyncGenerator<readonly TimedRecord[]> {
    const needsRefill = ({ done, held }: Log) => !done && held < this.#window;
    let needRefill = new Set(this.#logs.filter(needsRefill));
    let unfinished = this.#logs.filter(({ done }) => !done).length;
    for (;;) {
      const batch: TimedRecord[] = [];
      // Each unfinished log keeps some records as lookahead. While a live log is silent, they would be shown too late.
      const reserve = this.#isAwaitingData ? 0 : this.#window >> 1;
      let hasLookahead = [...needRefill].every(({ held }) => held > reserve);
      while (hasLookahead) {
        const timed = this.#streams.take();
        if (!timed) break;
        const log = this.#logs[this.#streams.log] as Log;
        log.held--;
        if (needsRefill(log)) needRefill.add(log);
        hasLookahead = log.done || log.held > reserve;
        batch.push(timed);
      }
      if (batch.length > 0) yield batch;
      if (this.#isAwaitingData) yield [];
      this.#isAwaitingData = false;
      if (unfinished === 0) return;
      const toFill = [...needRefill].sort((a, b) => a.index - b.index);
      for (const log of toFill) await this.#fill(log);
      unfinished -= toFill.filter(({ done }) => done).length;
      needRefill = new Set(toFill.filter(needsRefill));
    }
  }

  /** How many records of one log to hold in memory. */
  get #window(): number {
    return Math.min(this.#readAhead, Math.ceil(totalReadAhead / this.#logs.length));
  }

  async #fill(log: Log): Promise<void> {
    while (!log.done && log.held < this.#window) {
      const { value, done } = await log.batches.next();
      if (done) {
        log.done = true;
        return;
      }
      if (value.length === 0) {
        this.#isAwaitingData = true;
        return;
      }
      for (const record of value) this.#streams.add(record, log.index);
      log.held += value.length;
    }
  }
}
