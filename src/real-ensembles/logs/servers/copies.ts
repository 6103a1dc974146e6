import { serializeEntry } from "../read/line-parser.ts";
import type { LogRecord } from "../records.ts";

/** How many records of two logs are compared. */
export const maxCompared = 500;
/** Two processes do not log this many lines in the same milliseconds. */
const minShared = 5;

/** Equal for the copies of a line, whatever their layout. */
export function fingerprintOf({ ms, entry }: LogRecord): string {
  return `${ms} ${serializeEntry(entry)}`;
}

/** Whether two streams have the lines of one process, where their times overlap. One of them may be filtered. */
export function areCopies(one: readonly LogRecord[], other: readonly LogRecord[]): boolean {
  const fromMs = Math.max(startOf(one), startOf(other));
  if (fromMs > Math.min(endOf(one), endOf(other)) || areInterleaved(one, other)) return false;
  const [own, others] = [sampleFrom(one, fromMs), sampleFrom(other, fromMs)];
  const [ownOnly, othersOnly] = [selectMissing(own, others), selectMissing(others, own)];
  const shared = selectMissing(own, ownOnly);
  const isPrecise = shared[0]?.tickMs === undefined;
  // A log may lack lines of the instant at which it begins or ends.
  const lacksNone = (missing: readonly LogRecord[], log: readonly LogRecord[], sample: readonly LogRecord[]) =>
    missing.every(({ ms }) => ms <= startOf(log) || ms >= endOf(sample));
  const agree = lacksNone(ownOnly, other, others) || lacksNone(othersOnly, one, own);
  if (shared.length === 0) return false;
  // Without an id, nothing else suggests a copy. And all servers commit a session at the same time.
  if (!hasId(one) || !hasId(other)) {
    const ownLines = shared.filter(({ entry }) => entry.kind !== "commit").length;
    // In the output of several containers, one equal line is chance.
    const areEqualFiles = one[0]?.file !== other[0]?.file && ownLines === one.length && ownLines === other.length;
    return isPrecise && agree && (ownLines > 1 || areEqualFiles);
  }
  const isWithin = (missing: readonly LogRecord[], log: readonly LogRecord[]) =>
    missing.length === 0 && startOf(log) === fromMs;
  if (isWithin(ownOnly, one) || isWithin(othersOnly, other)) return true;
  const isOneInstant = startOf(shared) === endOf(shared);
  // With whole seconds, different logs share lines by chance.
  if (!isPrecise) return agree && !isOneInstant && shared.length >= minShared;
  // A rotation may fall between two equal votes.
  if (isOneInstant && shared.every(({ entry }) => entry.kind === "notification")) return false;
  return agree || shared.length >= minShared;
}

function sampleFrom(records: readonly LogRecord[], fromMs: number): LogRecord[] {
  return records.filter(({ ms }) => ms >= fromMs).slice(0, maxCompared);
}

function selectMissing(records: readonly LogRecord[], others: readonly LogRecord[]): LogRecord[] {
  const known = new Set(others.map(fingerprintOf));
  return records.filter((record) => !known.has(fingerprintOf(record)));
}

const startOf = (records: readonly LogRecord[]) => records[0]?.ms ?? Number.POSITIVE_INFINITY;
const endOf = (records: readonly LogRecord[]) => records.at(-1)?.ms ?? Number.NEGATIVE_INFINITY;
const hasId = (records: readonly LogRecord[]) => (records[0]?.sid ?? -1) >= 0;

/** As in the output of two containers. */
function areInterleaved(one: readonly LogRecord[], other: readonly LogRecord[]): boolean {
  const beginsBeforeEnd = (a: readonly LogRecord[], b: readonly LogRecord[]) =>
    (a[0]?.line ?? 0) < (b.at(-1)?.line ?? 0);
  return one[0]?.file === other[0]?.file && beginsBeforeEnd(one, other) && beginsBeforeEnd(other, one);
}

/** Limits the memory. Copies are read side by side, so a line's copy soon follows it. */
const maxRemembered = 100_000;

/** Lets each line of overlapping copies pass once. Equal lines in one file all pass. */
export class RepeatFilter {
  /** The stream in which each line came first. */
  #sources = new Map<string, number>();

  isNew(record: LogRecord): boolean {
    const key = fingerprintOf(record);
    const source = this.#sources.get(key);
    if (source !== undefined) return source === record.stream;
    if (this.#sources.size >= maxRemembered) this.#sources = new Map([...this.#sources].slice(maxRemembered / 2));
    this.#sources.set(key, record.stream);
    return true;
  }
}
