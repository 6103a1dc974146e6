import type { LogRecord, LogWarning } from "../model/record.ts";
import { estimateClockSkew, toTimeOfDaySkew } from "./clock-skew.ts";
import { MergeQueue } from "./merge-queue.ts";
import type { TimedRecord } from "./timed.ts";

/** So many records are read ahead, to find out who is who and whose clock is wrong; at most, and of each log. */
export const windowOfAll = 200_000;
export const windowOfOne = 20_000;
/**
 * Later on so many of each are enough; more would outlive the collections of short-lived objects. Half of them wait for the next
 * ones: what a server says next shows whether it is gone.
 */
const laterWindow = 600;

/** A log: its records in the order of its lines, some at a time. */
export type RecordBatches = AsyncGenerator<readonly LogRecord[]>;

interface Log {
  readonly index: number;
  readonly batches: RecordBatches;
  done: boolean;
  /** How many of its records are held. */
  held: number;
}

/**
 * Several logs as one, in the order of time, by one clock. No more than a window of each is held at a time.
 */
export class Timeline {
  readonly #logs: Log[];
  readonly #streams: MergeQueue;
  readonly #warn: (warning: LogWarning) => void;
  #isPaused = false;
  /** Whether the first records of every log are read. */
  #isOpen = false;
  /** By sid: how far its clock is ahead, in ms. */
  skew: ReadonlyMap<number, number> = new Map();
  /** The same as it is worth telling: of logs without a date, one that begins after midnight only seems to be a day behind. */
  clocksApart: ReadonlyMap<number, number> = new Map();

  constructor(logs: readonly RecordBatches[], warn: (warning: LogWarning) => void) {
    this.#logs = logs.map((batches, index) => ({ index, batches, done: false, held: 0 }));
    this.#warn = warn;
    this.#streams = new MergeQueue((sid) => this.skew.get(sid) ?? 0, warn);
  }

  /**
   * Reads the first records of every log, and finds out how far the clocks are apart.
   *
   * @returns the records
   */
  async open(): Promise<readonly LogRecord[]> {
    for (const log of this.#logs) {
      do await this.#fill(log);
      while (!log.done && log.held === 0);
    }
    this.#isOpen = true;
    const records = this.#streams.held();
    this.skew = estimateClockSkew(records);
    this.clocksApart = records.every(({ at }) => /^\d\d?:/.test(at)) ? toTimeOfDaySkew(this.skew) : this.skew;
    return records;
  }

  /**
   * Some of these logs by themselves, as long as nothing has been read but the first records.
   *
   * @param logs their places among all
   */
  part(logs: readonly number[]): Timeline {
    const parts = logs.flatMap((at) => {
      const log = this.#logs[at];
      return log ? [again(this.#streams.held(at), log.batches)] : [];
    });
    return new Timeline(parts, this.#warn);
  }

  /** All records, in order, some at a time; none where nothing more comes for now. */
  async *read(): AsyncGenerator<readonly TimedRecord[]> {
    const isShort = ({ done, held }: Log) => !done && held < this.#window;
    // Only these logs can hold up the merge or need more records.
    let short = new Set(this.#logs.filter(isShort));
    let unfinished = this.#logs.filter(({ done }) => !done).length;
    for (;;) {
      const batch: TimedRecord[] = [];
      const waiting = this.#isPaused ? 0 : this.#window >> 1;
      let isOpen = [...short].every(({ held }) => held > waiting);
      while (isOpen) {
        const timed = this.#streams.take();
        if (!timed) break;
        const log = this.#logs[this.#streams.log] as Log;
        log.held--;
        if (isShort(log)) short.add(log);
        isOpen = log.done || log.held > waiting;
        batch.push(timed);
      }
      if (batch.length > 0) yield batch;
      if (this.#isPaused) yield [];
      this.#isPaused = false;
      if (unfinished === 0) return;
      const toFill = [...short].sort((a, b) => a.index - b.index);
      for (const log of toFill) await this.#fill(log);
      unfinished -= toFill.filter(({ done }) => done).length;
      short = new Set(toFill.filter(isShort));
    }
  }

  /** How many records of each log are read ahead. */
  get #window(): number {
    return Math.min(this.#isOpen ? laterWindow : windowOfOne, Math.ceil(windowOfAll / this.#logs.length));
  }

  async #fill(log: Log): Promise<void> {
    while (!log.done && log.held < this.#window) {
      const { value, done } = await log.batches.next();
      if (value?.length === 0) {
        this.#isPaused = true;
        return;
      }
      if (done) log.done = true;
      else for (const record of value) this.#streams.add(record, log.index);
      log.held += done ? 0 : value.length;
    }
  }
}

/** A log of which the first records were read already. */
async function* again(first: readonly LogRecord[], rest: RecordBatches): RecordBatches {
  if (first.length > 0) yield first;
  yield* rest;
}
