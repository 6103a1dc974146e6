import { groupBy } from "../../../core/lists.ts";
import type { LogRecord } from "../records.ts";
import { sortByTime } from "../server-states/timed-record.ts";
import { fingerprintOf, maxCompared } from "./copies.ts";
import type { JoinedLog } from "./joined-log.ts";
import type { LogFile } from "./log-file.ts";

/** Files that share a sid, or that all have none, may continue or repeat each other. */
export function groupByServer(files: readonly LogFile[]): LogFile[][] {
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
export class FileGroup {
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
