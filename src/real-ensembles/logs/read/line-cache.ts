// A line that differs only in its time reuses the earlier result. So a pattern must depend on nothing but its line.

import { daysFromCivil } from "../time/time-zone.ts";
import type { ParsedLine } from "./line-parser.ts";
import type { FoundLine } from "./line-scanner.ts";

const maxLineLength = 1000;
const cacheBytes = 256 << 10;
/** The cache has 2^slotBits slots. A line's hash selects its slot, and each slot holds one line. */
const slotBits = 12;

interface CachedLine {
  readonly start: number;
  readonly length: number;
  /** The offset of the timestamp in the line, or the line's length if it has none. */
  readonly timeAt: number;
  readonly read: ParsedLine;
  /** What follows the milliseconds, such as "+08:00". */
  readonly zoneSuffix: string;
}

/** A long log repeats the same messages. Lines are compared as bytes, ignoring their timestamps. */
export class LineCache {
  readonly #read: (line: FoundLine) => ParsedLine | undefined;
  readonly #time = new ByteTimestampParser();
  readonly #slots = new Array<CachedLine | undefined>(1 << slotBits).fill(undefined);
  /** The last hash looked up in each slot. A line is cached only when it is seen for the second time. */
  readonly #hashes = new Int32Array(1 << slotBits);
  readonly #lineBytes = new DataView(new ArrayBuffer(cacheBytes));
  #filled = 0;

  /**
   * `read` parses a line on a miss. It must return undefined for a line with several messages or not in printable
   * ASCII.
   */
  constructor(read: (line: FoundLine) => ParsedLine | undefined) {
    this.#read = read;
  }

  read(line: FoundLine): ParsedLine | undefined {
    const { view, start, end } = line;
    const length = end - start;
    if (length > maxLineLength) return this.#read(line);
    const timeAt = this.#time.find(view, start, end) - start;
    const hash = hashOf(view, start + timeAt + timestampLength, end, hashOf(view, start, start + timeAt, length));
    const slot = hash >>> (32 - slotBits);
    const known = this.#slots[slot];
    if (known?.length === length && known.timeAt === timeAt && this.#isSame(known, view, start)) {
      return timeAt === length ? known.read : this.#withCurrentTime(known);
    }
    const read = this.#read(line);
    if (read && this.#hashes[slot] === hash && (timeAt === length || this.#isOnlyStamp(line, read))) {
      const zoneSuffix = read.line.stamp?.at.slice(timestampLength) ?? "";
      const kept = this.#storeBytes(line);
      this.#slots[slot] = { start: kept, length, timeAt, read, zoneSuffix };
    }
    this.#hashes[slot] = hash;
    return read;
  }

  /** A line with two timestamps is not cached, because its time zone may be derived from their difference. */
  #isOnlyStamp(line: FoundLine, { line: { stamp, prefix, thread, message }, cause }: ParsedLine): boolean {
    const { at, local } = this.#time;
    if (!stamp?.at.startsWith(at) || stamp.local !== local) return false;
    if (stamp.offset !== undefined && stamp.at === at) return false;
    const ofDay = at.slice(11, 19);
    if ([prefix, thread, message, cause].some((text) => text?.includes(ofDay))) return false;
    return line.text().match(/\d:\d\d:\d\d/g)?.length === 1;
  }

  /** Returns the offset of the copy. If the buffer is full, the whole cache is cleared first. */
  #storeBytes({ view, start, end }: FoundLine): number {
    if (this.#filled + end - start > cacheBytes) {
      this.#slots.fill(undefined);
      this.#filled = 0;
    }
    const from = this.#filled;
    for (let at = start; at < end; at++) this.#lineBytes.setUint8(this.#filled++, view.getUint8(at));
    return from;
  }

  #isSame({ start, length, timeAt }: CachedLine, view: DataView, from: number): boolean {
    const afterTimestamp = timeAt + timestampLength;
    return (
      isEqual(this.#lineBytes, start + afterTimestamp, view, from + afterTimestamp, length - afterTimestamp) &&
      isEqual(this.#lineBytes, start, view, from, timeAt)
    );
  }

  /** Object spread would be several times slower. */
  #withCurrentTime({ read: { line, entry, cause, isGuessed, below }, zoneSuffix }: CachedLine): ParsedLine {
    const { prefix, pod, myid, thread, message, headed, certain } = line;
    const { at, local } = this.#time;
    const stamp = { at: at + zoneSuffix, local, offset: line.stamp?.offset, yearless: undefined, tickMs: 1 };
    return { line: { prefix, pod, stamp, myid, thread, message, headed, certain }, entry, cause, isGuessed, below };
  }
}

/**
 * Compares eight bytes at a time. Floats compare wrongly only for NaN and ±0, which printable ASCII bytes never form.
 */
function isEqual(ascii: DataView, from: number, other: DataView, otherFrom: number, length: number): boolean {
  let at = 0;
  for (; at < length - 7; at += 8) {
    if (ascii.getFloat64(from + at, true) !== other.getFloat64(otherFrom + at, true)) return false;
  }
  for (; at < length; at++) if (ascii.getUint8(from + at) !== other.getUint8(otherFrom + at)) return false;
  return true;
}

function hashOf(view: DataView, from: number, to: number, seed: number): number {
  let hash = seed;
  let at = from;
  for (; at < to - 7; at += 8) {
    hash =
      (((hash << 5) | (hash >>> 27)) + view.getInt32(at, true) + Math.imul(view.getInt32(at + 4, true), 0x85ebca6b)) |
      0;
  }
  for (; at < to; at++) hash = (Math.imul(hash, 31) + view.getUint8(at)) | 0;
  return Math.imul(hash, 0x9e3779b1);
}

/** The length of a timestamp in the most common format, `2026-11-22 09:54:13,058`. */
const timestampLength = 23;
/** The length of a timestamp without its millisecond digits. */
const secondLength = 20;
const toTheSecond = /^(\d{4})-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])[ T]([01]\d|2[0-3]):([0-5]\d):([0-5]\d)[,.]$/;
const maxTimestampOffset = 120;

const colon = 58;
const hyphen = 45;

/** Consecutive lines often differ only in their milliseconds, so the rest of the previous timestamp is reused. */
class ByteTimestampParser {
  readonly #bytes = new DataView(new ArrayBuffer(secondLength));
  #second = "";
  #secondMs = 0;
  #ms = 0;

  get at(): string {
    return this.#second + threeDigits(this.#ms);
  }

  /** The last timestamp found, as local time in ms since 1970. */
  get local(): number {
    return this.#secondMs + this.#ms;
  }

  /**
   * Returns the offset of the first timestamp like `2026-11-22 09:54:13,058`, or `end` if there is none near the start.
   */
  find(view: DataView, start: number, end: number): number {
    const last = Math.min(end - timestampLength, start + maxTimestampOffset);
    for (let at = start; at <= last; at++) {
      if (view.getUint8(at + 13) !== colon || view.getUint8(at + 4) !== hyphen) continue;
      this.#ms = 100 * digitAt(view, at + 20) + 10 * digitAt(view, at + 21) + digitAt(view, at + 22);
      if (this.#ms >= 0 && (this.#isLast(view, at) || this.#parseSecond(view, at))) return at;
    }
    return end;
  }

  #isLast(view: DataView, from: number): boolean {
    for (let at = 0; at < secondLength; at += 4) {
      if (view.getInt32(from + at, true) !== this.#bytes.getInt32(at, true)) return false;
    }
    return true;
  }

  /** Parses and caches the date and time up to the second. Returns false if they are invalid. */
  #parseSecond(view: DataView, from: number): boolean {
    const written = Buffer.from(view.buffer, view.byteOffset + from, secondLength).toString("latin1");
    const match = toTheSecond.exec(written);
    if (!match) return false;
    const days = daysFromCivil(Number(match[1]), Number(match[2]), Number(match[3]));
    this.#secondMs = (((days * 24 + Number(match[4])) * 60 + Number(match[5])) * 60 + Number(match[6])) * 1000;
    this.#second = written;
    for (let at = 0; at < secondLength; at += 4) this.#bytes.setInt32(at, view.getInt32(from + at, true), true);
    return true;
  }
}

/** Returns a digit's value, or a large negative number for any other byte. */
function digitAt(view: DataView, at: number): number {
  const digit = view.getUint8(at) - 48;
  return digit >= 0 && digit <= 9 ? digit : -1000;
}

function threeDigits(number: number): string {
  return String.fromCharCode(48 + Math.floor(number / 100), 48 + (Math.floor(number / 10) % 10), 48 + (number % 10));
}
