/** Decides which server wrote each file, and joins a server's rotations and copies into one stream. */

import { groupBy } from "../../../core/trace/lists.ts";
import { isBeforeStart } from "../patterns/startup-errors.ts";
import type { LogRecord, LogWarning } from "../records.ts";
import { sortByTime } from "../server-states/timed-record.ts";
import { fingerprintOf, maxCompared } from "./copies.ts";
import { JoinedLog, Part } from "./joined-log.ts";
import { type LogFile, rolledLogStem } from "./log-file.ts";

export interface Server {
  /** The sid, or a negative number for a server without one. */
  readonly key: number;
  /** The streams of its joined logs. There are several if files with unrelated names each begin with a start. */
  readonly logs: readonly number[];
}

/** The first records of two files that share lines. `copy` is the shorter one. */
export interface LogCopy {
  readonly copy: LogRecord;
  readonly of: LogRecord;
}

const batchSize = 4096;

/** The servers of one ensemble. They become known as their records are read. */
export class Servers {
  readonly #warn: (warning: LogWarning) => void;
  /** By the stream that `readLog` gave to the part. */
  readonly #parts = new Map<number, { readonly part: Part; readonly log: JoinedLog }>();
  readonly #logsBySid = new Map<number, JoinedLog[]>();
  readonly #logsByFile = new Map<string, Set<JoinedLog>>();
  readonly #logsByStem = new Map<string, Set<JoinedLog>>();
  readonly #overlaps: (readonly [earlier: Part, later: Part])[] = [];

  constructor(warn: (warning: LogWarning) => void = () => {}) {
    this.#warn = warn;
  }

  /** Returns one sequence of records for each server, or for the servers that share a file. */
  join(files: readonly LogFile[]): AsyncGenerator<LogRecord[]>[] {
    return groupByServer(files).map((group) => this.#read(group));
  }

  /** @param stream as `readLog` or `join` numbered it */
  serverOf(stream: number): Server {
    const { sid, stream: own } = this.#parts.get(stream)?.log.first ?? { sid: -1, stream };
    if (sid < 0) return { key: -1 - own, logs: [own] };
    return { key: sid, logs: (this.#logsBySid.get(sid) ?? []).map(({ first }) => first.stream) };
  }

  /** The streams of the joined logs that have lines in `file`. A file without records belongs to its rotations. */
  logsIn(file: string): number[] {
    const logs = this.#logsByFile.get(file) ?? this.#logsByStem.get(rolledLogStem(file)) ?? [];
    return Array.from(logs, ({ first }) => first.stream);
  }

  serversIn(file: string): Server[] {
    const servers = this.logsIn(file).map((stream) => this.serverOf(stream));
    return groupBy(servers, ({ key }) => String(key)).map(([server]) => server);
  }

  /** The stream of the joined log that has the lines of `stream`. */
  logOf(stream: number): number | undefined {
    return this.#parts.get(stream)?.log.first.stream;
  }

  processNumberOf(stream: number): number {
    return this.#parts.get(stream)?.log.processNumber ?? 0;
  }

  get copies(): LogCopy[] {
    const pairs = this.#overlaps.map(([earlier, later]) => {
      const [copy, of] = earlier.count < later.count ? [earlier, later] : [later, earlier];
      return { copy: copy.first, of: of.first };
    });
    return groupBy(pairs, ({ copy }) => String(copy.stream)).map(([pair]) => pair);
  }

  /** Only the files that cover the current time are read, so that thousands of rotations stay fast. */
  async *#read(files: readonly LogFile[]): AsyncGenerator<LogRecord[]> {
    const group = new FileGroup(files);
    while (group.hasMore) {
      await group.readAhead();
      const batch: LogRecord[] = [];
      let file = group.findNext();
      for (; file && batch.length < batchSize; file = group.findNext()) {
        const record = file.records[file.at] as LogRecord;
        const known = this.#parts.get(record.stream);
        if (!known) {
          // The file may now have to wait for the end of the previous one.
          this.#addPart(new Part(file, record), group);
          continue;
        }
        file.at++;
        known.part.last = record;
        known.part.count++;
        const joined = known.log.take(record);
        if (joined) batch.push(joined);
        if (file.isRead && file.unused === 0)
          for (const log of this.#logsByFile.get(file.name) ?? []) log.noteEndOfFile();
      }
      if (batch.length > 0) yield batch;
      if (!file && group.endPause()) yield [];
    }
  }

  #addPart(part: Part, group: FileGroup): void {
    const { file, first } = part;
    const sameId = this.#logsBySid.get(first.sid) ?? [];
    this.#logsBySid.set(first.sid, sameId);
    const near = sameId.filter((log) => group.logs.has(log));
    let log = this.#joinCopy(part, near) ?? joinRotation(part, near, group);
    if (!log) {
      log = new JoinedLog(part, first.sid < 0 ? 0 : this.#numberProcess(part, sameId, group));
      sameId.push(log);
      group.logs.add(log);
    }
    this.#parts.set(first.stream, { part, log });
    this.#logsByFile.set(file.name, (this.#logsByFile.get(file.name) ?? new Set()).add(log));
    this.#logsByStem.set(file.stem, (this.#logsByStem.get(file.stem) ?? new Set()).add(log));
  }

  #joinCopy(part: Part, logs: readonly JoinedLog[]): JoinedLog | undefined {
    for (const log of logs) {
      const original = log.findOriginalOf(part);
      if (!original) continue;
      log.addCopy(part);
      this.#overlaps.push([original, part]);
      return log;
    }
    return undefined;
  }

  /** A log that overlaps with another of the same id, and is no copy, comes from a second process. */
  #numberProcess({ file, first }: Part, sameId: readonly JoinedLog[], group: FileGroup): number {
    const main = sameId.findLast(({ processNumber }) => processNumber === 0);
    if (!main) return 0;
    if (main.endsBefore(first)) {
      if (group.logs.has(main)) group.delay(file, main.end.ms);
      return 0;
    }
    this.#warn({ file: first.file, line: first.line, kind: "same-server", args: [first.sid, main.end.file] });
    return sameId.length;
  }
}

/** A rotation is known by its name. With an id, it is also known by beginning in the middle of a process's life. */
function joinRotation(part: Part, logs: readonly JoinedLog[], group: FileGroup): JoinedLog | undefined {
  const { file, first } = part;
  const isUntimed = ({ tickMs }: LogRecord) => tickMs === Number.POSITIVE_INFINITY;
  const hasEnded = (log: JoinedLog) => log.endsBefore(first) && isUntimed(log.first) === isUntimed(first);
  let before = logs.findLast((log) => log.isRotatedTo(file) && hasEnded(log));
  if (!before && first.sid >= 0 && first.entry.kind !== "start" && !isBeforeStart(first.entry)) {
    const ended = logs.filter(hasEnded).sort((a, b) => a.end.ms - b.end.ms);
    before = ended.findLast(({ end }) => end.entry.kind !== "exit");
  }
  if (!before) return undefined;
  group.delay(file, before.end.ms);
  before.append(part);
  return before;
}

/** Files that share a sid, or that all have none, may continue or repeat each other. */
function groupByServer(files: readonly LogFile[]): LogFile[][] {
  const merged = new Map<number, number>();
  const rootOf = (sid: number): number => (merged.has(sid) ? rootOf(merged.get(sid) as number) : sid);
  const sidsIn = ({ records }: LogFile) => [...new Set(records.map(({ sid }) => sid))].filter((sid) => sid >= 0);
  const sids = new Map(files.map((file) => [file, sidsIn(file)]));
  for (const [first = -1, ...others] of sids.values()) {
    for (const sid of others) if (rootOf(sid) !== rootOf(first)) merged.set(rootOf(sid), rootOf(first));
  }
  const withRecords = files.filter(({ records }) => records.length > 0);
  return groupBy(withRecords, (file) => String(rootOf(sids.get(file)?.[0] ?? -1)));
}

/** Files that are read side by side, in the order of their own timestamps. */
class FileGroup {
  readonly logs = new Set<JoinedLog>();
  /** The last one begins first. */
  readonly #waiting: LogFile[];
  /** If times are equal, the file that was opened first wins. */
  #open: LogFile[] = [];
  readonly #notBeforeMs = new Map<LogFile, number>();

  constructor(files: readonly LogFile[]) {
    for (const file of files) {
      // A file may have several logs one after another, in any order.
      const streams = groupBy(file.records, ({ stream }) => String(stream));
      const repeatsId = new Set(streams.map(([{ sid }]) => sid)).size < streams.length;
      if (streams.length > 1 && (files.length > 1 || repeatsId))
        file.records = sortByTime(file.records).map(({ record }) => record);
    }
    this.#waiting = files.toSorted(compareBeginnings).reverse();
  }

  get hasMore(): boolean {
    return this.#open.length + this.#waiting.length > 0;
  }

  async readAhead(): Promise<void> {
    for (const file of this.#open) if (needsRecords(file)) await file.readAhead(2 * maxCompared);
  }

  /** Returns whether a live log had no new data. */
  endPause(): boolean {
    if (this.#open.some(needsRecords)) return false;
    const paused = this.#open.filter(({ isPaused }) => isPaused);
    for (const file of paused) file.isPaused = false;
    return paused.length > 0;
  }

  delay(file: LogFile, untilMs: number): void {
    this.#notBeforeMs.set(file, untilMs);
  }

  /** The file with the earliest unused record. Undefined if more must be read to know it. */
  findNext(): LogFile | undefined {
    let next: LogFile | undefined;
    let nextMs = Number.POSITIVE_INFINITY;
    for (const file of this.#open) {
      if (needsRecords(file)) return undefined;
      if (file.isRead && file.unused === 0) this.#open = this.#open.filter((other) => other !== file);
      const ms = Math.max(nextMsOf(file), this.#notBeforeMs.get(file) ?? Number.NEGATIVE_INFINITY);
      if (ms >= nextMs) continue;
      next = file;
      nextMs = ms;
    }
    const waiting = this.#waiting.at(-1);
    if (!waiting || nextMsOf(waiting) > nextMs) return next;
    this.#open.push(waiting);
    this.#waiting.pop();
    return this.findNext();
  }
}

function nextMsOf({ records, at }: LogFile): number {
  return records[at]?.ms ?? Number.POSITIVE_INFINITY;
}

function needsRecords({ isRead, isPaused, unused }: LogFile): boolean {
  return !isRead && !isPaused && unused < maxCompared;
}

/** Of two copies, the longer comes first, so that findings quote it. Of two rotations, the older does. */
function compareBeginnings(one: LogFile, other: LogFile): number {
  const [first, otherFirst] = [one.records[0] as LogRecord, other.records[0] as LogRecord];
  if (first.ms !== otherFirst.ms) return first.ms - otherFirst.ms;
  if (first.at !== "" && fingerprintOf(first) === fingerprintOf(otherFirst)) return other.unused - one.unused;
  return (one.records.at(-1)?.ms ?? 0) - (other.records.at(-1)?.ms ?? 0);
}
