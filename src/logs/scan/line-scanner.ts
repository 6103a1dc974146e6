import { detectChineseEncoding } from "../../text/encoding.ts";
import { shortenLongRuns } from "../model/long-runs.ts";
import { createKeywordSearch, type KeywordSearch, sharedFinder } from "./keyword-search.ts";

/** Bytes that are held at most. */
const room = 2 << 20;
/** So many are looked at together at first: they tell what kinds of lines a log has. */
const firstBytes = 1 << 20;
/** Later on so many are enough: they are still near the processor, and what is made of them is soon of no use any more. */
export const chunkBytes = 256 << 10;
/** So many of the first bytes tell what is rare in a log. */
const sampled = 64 << 10;
/** A line is cut after so many bytes. */
export const maxLineBytes = 64 << 10;
/** So many lines after a found one can be asked for. */
export const maxLookaheadLines = 16;

const newline = 10;
const carriageReturn = 13;
/** So many bytes behind its name a line has in common with the next of the same writer: a bar and a date, as a rule. */
const alike = 12;

/** A line that has one of the words; it lives until the call that hands it over returns. */
export interface FoundLine {
  /** Where it lies, without its line break; at most `maxLine` bytes of it. */
  readonly view: DataView;
  readonly start: number;
  readonly end: number;
  /** 1-based. */
  readonly number: number;
  /** Whether it is printable ASCII all through. */
  isPlain(): boolean;
  text(): string;
  /** Which of the words it has, by their places among all. */
  readonly words: readonly number[];
  /** Whether it ends with a line break, as every line does that was written to its end. */
  readonly ended: boolean;
  /** The line above, as far as it is still held. */
  before(): string | undefined;
  /** The line `count` lines further on, from 1 to `maxAfter`; undefined where there is none. */
  after(count: number): string | undefined;
  /**
   * Whether one of those lines may name an exception, before its writer says something else.
   *
   * @param name what stands before the lines of that one, or ""
   */
  throws(name: string): boolean;
}

/**
 * Finds the lines that have one of some words in bytes that come in pieces, in constant memory: lines are decoded
 * only when they are found, and line breaks are counted only between them.
 */
export class LineScanner {
  private readonly words: readonly string[];
  private find: KeywordSearch | undefined;
  private readonly onLine: (line: FoundLine) => void;
  private readonly onLong: (number: number) => void;
  /** Grows up to `room` as needed: thousands of short logs may be open at once. */
  private bytes = Buffer.from(new ArrayBuffer(0));
  private view = new DataView(this.bytes.buffer);
  private filled = 0;
  /** Number of the line that begins at `start`, which is counted up to now. */
  private number = 1;
  private start = 0;
  /** Of lines that are no UTF-8, as soon as one tells. */
  private encoding: ReturnType<typeof detectChineseEncoding>;
  /** Where the line ends that is handed over, and those behind it as far as they were asked for. */
  private readonly ends: number[] = [];
  /** The line that is handed over, one after another. */
  private readonly line = {
    view: this.view,
    start: 0,
    end: 0,
    number: 0,
    words: [] as number[],
    ended: true,
    isPlain: (): boolean => this.isPlain(this.start, this.line.end),
    text: () => this.text(this.start, this.ends[0] ?? 0),
    before: () => this.textBefore(),
    after: (count: number) => this.textAfter(count),
    throws: (name: string) => this.throwsAfter(this.ends[0] ?? 0, name),
  };
  /** In the rest of a line that is too long to be held. */
  private skipping = false;
  /** With so many bytes the next look is due. */
  private due = firstBytes;

  /**
   * @param onLine called for each found line, in the order of the lines
   * @param onLong called with the number of a line of which only the beginning was looked at
   */
  constructor(words: readonly string[], onLine: (line: FoundLine) => void, onLong: (number: number) => void) {
    this.words = words;
    this.onLine = onLine;
    this.onLong = onLong;
  }

  /** Takes the next bytes; they are copied. */
  push(chunk: Uint8Array): void {
    for (let at = 0; at < chunk.length; ) {
      const taken = Math.min(chunk.length - at, this.due - this.filled);
      this.reserve(this.filled + taken);
      this.bytes.set(chunk.subarray(at, at + taken), this.filled);
      this.filled += taken;
      at += taken;
      if (this.filled < this.due) return;
      this.scan(false);
      this.due = Math.min(this.filled + chunkBytes, room);
    }
  }

  private reserve(length: number): void {
    if (length <= this.bytes.length) return;
    const larger = Buffer.from(new ArrayBuffer(length < chunkBytes ? Math.max(length, 2 * this.bytes.length) : room));
    this.bytes.copy(larger, 0, 0, this.filled);
    this.bytes = larger;
    this.view = new DataView(larger.buffer);
    this.line.view = this.view;
  }

  /** Looks at all lines that have ended, though more may follow that belongs to them. */
  pause(): void {
    const ends = this.filled === 0 ? 0 : this.bytes.lastIndexOf(newline, this.filled - 1) + 1;
    if (this.skipping || ends === 0) return;
    this.look(ends);
    this.drop(ends);
  }

  /** Looks at what is left. */
  end(): void {
    this.scan(true);
  }

  private scan(last: boolean): void {
    if (this.skipping && !(this.skip() && last)) return;
    const ends = last ? this.filled : this.heldFrom();
    if (ends === 0 && !last && this.filled === room) this.cut();
    else this.look(ends);
    this.drop(this.skipping ? this.filled : ends);
  }

  /**
   * Where the lines begin that wait for more bytes: the unfinished one, and those before it whose following lines are
   * not all here. 0 when not even one line is finished.
   */
  private heldFrom(): number {
    let from = this.bytes.lastIndexOf(newline, this.filled - 1) + 1;
    for (let lines = 0; lines < maxLookaheadLines && from > 1; lines++) {
      const before = this.bytes.lastIndexOf(newline, from - 2) + 1;
      if (this.filled - before > room / 2) break;
      from = before;
    }
    return from;
  }

  /** Looks for words in the lines that begin before `ends`. */
  private look(ends: number): void {
    this.start = 0;
    const found = this.wordsBefore(ends);
    for (let next = 0; next < found.length; ) {
      const place = found[next] as number;
      // A word that begins with a line break is one that begins a line.
      const begin = this.bytes[place] === newline ? place + 1 : place;
      const end = this.countTo(begin);
      const words = emptied(this.line.words);
      for (; next < found.length && (found[next] as number) < end; next += 2) words.push(found[next + 1] as number);
      if (begin - this.start < maxLineBytes) this.hand(end);
    }
    this.countTo(ends);
  }

  private wordsBefore(end: number): number[] {
    if (!this.find && end < chunkBytes) return sharedFinder(this.words)(this.bytes, end);
    this.find ??= createKeywordSearch(this.words, this.bytes.subarray(0, sampled));
    return this.find(this.bytes, end);
  }

  /** Goes on to the line that has the byte at `at`; returns its end. */
  private countTo(at: number): number {
    for (;;) {
      const end = this.endOf(this.start);
      if (end >= at) return end;
      this.start = end + 1;
      this.number++;
    }
  }

  private endOf(start: number): number {
    const end = this.bytes.indexOf(newline, start);
    return end < 0 || end >= this.filled ? this.filled : end;
  }

  private hand(end: number, ended = end < this.filled): void {
    const { start, number, line } = this;
    if (end - start > maxLineBytes) this.onLong(number);
    emptied(this.ends).push(end);
    line.start = start;
    line.end = this.textEnd(start, end);
    line.number = number;
    line.ended = ended;
    this.onLine(line);
  }

  private textBefore(): string | undefined {
    const end = this.start - 1;
    if (end < 0) return undefined;
    return this.text(end === 0 ? 0 : this.bytes.lastIndexOf(newline, end - 1) + 1, end);
  }

  private textAfter(count: number): string | undefined {
    const { ends, filled } = this;
    for (let last = ends[ends.length - 1] ?? filled; ends.length <= count && last < filled; ) {
      last = this.endOf(last + 1);
      ends.push(last);
    }
    const [before, to] = [ends[count - 1] ?? filled, ends[count]];
    return to === undefined || before + 1 >= filled ? undefined : this.text(before + 1, to);
  }

  private throwsAfter(end: number, name: string): boolean {
    const { bytes, filled, start } = this;
    const same = standsAt(name, bytes, start) ? Math.min(name.length + alike, end - start) : undefined;
    for (let from = end + 1, lines = 0; from < filled && lines < maxLookaheadLines; lines++) {
      let at = this.nextOf(from);
      for (; at < filled && bytes[at] !== newline; at = this.nextOf(at + 1)) {
        if (standsAt("Exception", bytes, at) || standsAt("Error", bytes, at)) return true;
      }
      if (same !== undefined && isRepeated(bytes, start, from, same)) return false;
      from = at + 1;
    }
    return false;
  }

  /** Where the next E or line break stands, or else the bytes end. */
  private nextOf(from: number): number {
    const { view, filled } = this;
    let at = from;
    for (; at < filled - 3; at += 4) {
      const four = view.getInt32(at, true);
      if (hasZero(four ^ 0x45454545) || hasZero(four ^ 0x0a0a0a0a)) break;
    }
    while (at < filled && view.getUint8(at) !== 0x45 && view.getUint8(at) !== newline) at++;
    return at;
  }

  private text(start: number, end: number): string {
    const to = this.textEnd(start, end);
    return shortenLongRuns(
      this.isPlain(start, to) ? this.bytes.toString("latin1", start, to) : this.decoded(start, to, end),
    );
  }

  /** Where a line's text ends, of which no more than its beginning is read. */
  private textEnd(start: number, end: number): number {
    if (end - start > maxLineBytes) return start + maxLineBytes;
    return end > start && this.bytes[end - 1] === carriageReturn ? end - 1 : end;
  }

  /** Whether all of it is printable ASCII: four bytes at a time, as every line that is found is asked. */
  private isPlain(start: number, end: number): boolean {
    let at = start;
    for (; at + 4 <= end; at += 4) {
      const four = this.view.getInt32(at, true);
      // The highest bit of a byte is set where that is above 0x7e, or by a borrow where it is below 0x20.
      if (((four | (four + 0x01010101) | (four - 0x20202020)) & 0x80808080) !== 0) return false;
    }
    for (; at < end; at++) if (!isPrintable(this.bytes[at] as number)) return false;
    return true;
  }

  private decoded(start: number, to: number, end: number): string {
    const text = this.bytes.toString("utf8", start, to);
    // What was cut off may be half a character.
    if (!text.includes("\ufffd") || end - start > maxLineBytes) return text;
    this.encoding ??= detectChineseEncoding(this.bytes.subarray(start, to));
    return this.encoding ? new TextDecoder(this.encoding).decode(this.bytes.subarray(start, to)) : text;
  }

  /** The whole room is one line: looks at its beginning alone. */
  private cut(): void {
    this.start = 0;
    const words = this.wordsBefore(maxLineBytes).filter((_, at) => at % 2 === 1);
    emptied(this.line.words).push(...words);
    if (words.length > 0) this.hand(this.filled, true);
    else this.onLong(this.number);
    this.skipping = true;
  }

  /** Drops the rest of a long line; tells whether it ended. */
  private skip(): boolean {
    const end = this.endOf(0);
    const ended = end < this.filled;
    if (ended) {
      this.skipping = false;
      this.number++;
    }
    this.drop(Math.min(end + 1, this.filled));
    return ended;
  }

  private drop(count: number): void {
    this.bytes.copyWithin(0, count, this.filled);
    this.filled -= count;
  }
}

/** The same list, emptied one by one, which keeps its room. */
function emptied(list: number[]): number[] {
  while (list.length > 0) list.pop();
  return list;
}

/** Whether one of four bytes is 0. */
function hasZero(four: number): boolean {
  return ((four - 0x01010101) & ~four & 0x80808080) !== 0;
}

function standsAt(word: string, bytes: Uint8Array, from: number): boolean {
  for (let at = 0; at < word.length; at++) if (bytes[from + at] !== word.charCodeAt(at)) return false;
  return true;
}

/** Whether so many bytes from one place on stand at another, too. */
function isRepeated(bytes: Uint8Array, from: number, again: number, length: number): boolean {
  for (let at = 0; at < length; at++) if (bytes[from + at] !== bytes[again + at]) return false;
  return true;
}

function isPrintable(byte: number): boolean {
  return byte >= 0x20 && byte <= 0x7e;
}
