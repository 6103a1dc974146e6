/**
 * Lines that were read before. A long log says the same again and again: who cannot be reached, the same vote, the same phases.
 * A line that differs from such a one in nothing but its time is known by its bytes, and is neither decoded nor taken apart.
 */

import type { FoundLine } from "../scan/line-scanner.ts";
import { ByteTimestampParser, timestampLength } from "../scan/timestamp-bytes.ts";
import type { ParsedLine } from "./line-parser.ts";

/** Longer lines are not kept, and no more of all, in bytes. */
const longest = 1000;
const room = 256 << 10;
/** A line has its place by so many bits of its hash, and drives out the one that had it. */
const placeBits = 12;

interface Known {
  /** Where its bytes lie among those that are kept. */
  readonly start: number;
  readonly length: number;
  /** Where in them its time begins; their length where it has none. */
  readonly timeAt: number;
  readonly read: ParsedLine;
  /** What its stamp has behind the time, such as a zone. */
  readonly behind: string;
}

export class LineCache {
  readonly #read: (line: FoundLine) => ParsedLine | undefined;
  readonly #time = new ByteTimestampParser();
  readonly #known = new Array<Known | undefined>(1 << placeBits).fill(undefined);
  /** Of the last line at each place: only what comes a second time is kept. */
  readonly #hashes = new Int32Array(1 << placeBits);
  readonly #kept = new DataView(new ArrayBuffer(room));
  #filled = 0;

  /** @param read takes a line apart that is not known; undefined for any but one line of printable ASCII */
  constructor(read: (line: FoundLine) => ParsedLine | undefined) {
    this.#read = read;
  }

  /** What `read` makes of a line. */
  read(line: FoundLine): ParsedLine | undefined {
    const { view, start, end } = line;
    const length = end - start;
    if (length > longest) return this.#read(line);
    const timeAt = this.#time.find(view, start, end) - start;
    const hash = hashOf(view, start + timeAt + timestampLength, end, hashOf(view, start, start + timeAt, length));
    const place = hash >>> (32 - placeBits);
    const known = this.#known[place];
    if (known?.length === length && known.timeAt === timeAt && this.#isSame(known, view, start)) {
      return timeAt === length ? known.read : this.#atItsTime(known);
    }
    const read = this.#read(line);
    if (read && this.#hashes[place] === hash && (timeAt === length || this.#isOnlyStamp(line, read))) {
      const behind = read.line.stamp?.at.slice(timestampLength) ?? "";
      const kept = this.#keep(line);
      this.#known[place] = { start: kept, length, timeAt, read, behind };
    }
    this.#hashes[place] = hash;
    return read;
  }

  /** Whether the time of a line is its stamp, and tells nothing else: beside a second one it would tell a zone. */
  #isOnlyStamp(line: FoundLine, { line: { stamp, prefix, thread, message }, cause }: ParsedLine): boolean {
    const { at, local } = this.#time;
    if (!stamp?.at.startsWith(at) || stamp.local !== local) return false;
    if (stamp.offset !== undefined && stamp.at === at) return false;
    const ofDay = at.slice(11, 19);
    if ([prefix, thread, message, cause].some((text) => text?.includes(ofDay))) return false;
    return line.text().match(/\d:\d\d:\d\d/g)?.length === 1;
  }

  /** @returns where its bytes lie now */
  #keep({ view, start, end }: FoundLine): number {
    if (this.#filled + end - start > room) {
      this.#known.fill(undefined);
      this.#filled = 0;
    }
    const from = this.#filled;
    for (let at = start; at < end; at++) this.#kept.setUint8(this.#filled++, view.getUint8(at));
    return from;
  }

  #isSame({ start, length, timeAt }: Known, view: DataView, from: number): boolean {
    const behind = timeAt + timestampLength;
    return (
      isEqual(this.#kept, start + behind, view, from + behind, length - behind) &&
      isEqual(this.#kept, start, view, from, timeAt)
    );
  }

  /** Written out field by field: to spread them takes several times as long. */
  #atItsTime({ read: { line, entry, cause, isGuessed, below }, behind }: Known): ParsedLine {
    const { prefix, pod, myid, thread, message, headed, certain } = line;
    const { at, local } = this.#time;
    const stamp = { at: at + behind, local, offset: line.stamp?.offset, yearless: undefined, tickMs: 1 };
    return { line: { prefix, pod, stamp, myid, thread, message, headed, certain }, entry, cause, isGuessed, below };
  }
}

/** Eight bytes at a time: as a number, those of printable ASCII are neither NaN nor zero, and so equal to no others. */
function isEqual(ascii: DataView, from: number, other: DataView, otherFrom: number, length: number): boolean {
  let at = 0;
  for (; at < length - 7; at += 8) {
    if (ascii.getFloat64(from + at, true) !== other.getFloat64(otherFrom + at, true)) return false;
  }
  for (; at < length; at++) if (ascii.getUint8(from + at) !== other.getUint8(otherFrom + at)) return false;
  return true;
}

function hashOf(view: DataView, from: number, to: number, before: number): number {
  let hash = before;
  let at = from;
  for (; at < to - 7; at += 8) {
    hash =
      (((hash << 5) | (hash >>> 27)) + view.getInt32(at, true) + Math.imul(view.getInt32(at + 4, true), 0x85ebca6b)) |
      0;
  }
  for (; at < to; at++) hash = (Math.imul(hash, 31) + view.getUint8(at)) | 0;
  return Math.imul(hash, 0x9e3779b1);
}
