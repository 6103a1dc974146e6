import type { LogRecord } from "../records.ts";
import { outOfOrderMs } from "../server-states/timed-record.ts";
import { areCopies, RepeatFilter } from "./copies.ts";
import type { LogFile } from "./log-file.ts";

/** The lines of one server in one file. */
export class Part {
  readonly file: LogFile;
  readonly first: LogRecord;
  /** The last record that has been used, and how many have. */
  last: LogRecord;
  count = 0;

  constructor(file: LogFile, first: LogRecord) {
    this.file = file;
    this.first = first;
    this.last = first;
  }

  /** As far as the file has been read. */
  get end(): LogRecord {
    return this.file.records.findLast(({ stream }) => stream === this.first.stream) ?? this.last;
  }

  get records(): LogRecord[] {
    return this.file.recordsOf(this.first.stream);
  }
}

/** A log with all its rotations and copies. Its records get the stream and the sid of its first one. */
export class JoinedLog {
  readonly first: LogRecord;
  /** See `TimedRecord.processNumber`. */
  readonly processNumber: number;
  /** Without those that ended long before the latest one began. */
  #parts: Part[];
  #repeats: RepeatFilter | undefined;
  /** Up to this time, two files may have the same line. */
  #overlapEndMs = Number.NEGATIVE_INFINITY;
  #latestMs = Number.NEGATIVE_INFINITY;

  constructor(part: Part, processNumber: number) {
    this.first = part.first;
    this.processNumber = processNumber;
    this.#parts = [part];
  }

  get end(): LogRecord {
    return this.#parts.map(({ end }) => end).reduce((latest, one) => (one.ms >= latest.ms ? one : latest));
  }

  /** Threads can make a file overlap slightly with the next one. */
  endsBefore({ ms, tickMs, entry }: LogRecord): boolean {
    const slackMs = tickMs !== undefined && entry.kind === "start" ? 0 : outOfOrderMs;
    return this.end.ms <= ms + slackMs;
  }

  isRotatedTo({ name, stem }: LogFile): boolean {
    return this.#parts.some(({ file }) => file.stem === stem && file.name !== name);
  }

  findOriginalOf(part: Part): Part | undefined {
    return this.#parts.find((one) => one.end.ms >= part.first.ms && areCopies(one.records, part.records));
  }

  append(part: Part): void {
    const past = this.#parts.filter(({ file, end }) => file.isRead && end.ms < part.first.ms - outOfOrderMs);
    for (const { file, first } of past) file.forget(first.stream);
    this.#parts = [...this.#parts.filter((earlier) => !past.includes(earlier)), part];
  }

  addCopy(part: Part): void {
    this.#repeats ??= new RepeatFilter();
    for (const { file, first } of this.#parts) {
      const used = file.records.slice(0, file.at);
      for (const one of used)
        if (one.stream === first.stream && one.ms >= part.first.ms - outOfOrderMs) this.#repeats.isNew(one);
    }
    this.#overlapEndMs = Number.POSITIVE_INFINITY;
    this.append(part);
  }

  /** Call this when one of the log's files is used up. */
  noteEndOfFile(): void {
    const open = this.#parts.filter(({ file }) => !file.isRead || file.unused > 0);
    if (open.length < 2) this.#overlapEndMs = Math.min(this.#overlapEndMs, this.#latestMs);
  }

  /** Returns the record as a part of this log, or undefined if a copy has supplied it. */
  take(record: LogRecord): LogRecord | undefined {
    if (record.ms <= this.#overlapEndMs && this.#repeats?.isNew(record) === false) return undefined;
    this.#latestMs = Math.max(this.#latestMs, record.ms);
    const { stream, sid } = this.first;
    return record.stream === stream && record.sid === sid ? record : { ...record, stream, sid };
  }
}
