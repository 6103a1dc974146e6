/** Finds many words at once in bytes, by looking up every few bytes what stands there. */

/**
 * A search for the places where one of some words begins.
 *
 * @param bytes less than 16 MiB
 * @returns for each its offset in `bytes`, before `end`, and behind that which word it is; in the order of the offsets
 */
export type KeywordSearch = (bytes: Uint8Array, end: number) => number[];

/** Four bytes of a word, by which it is found. */
interface Part {
  readonly four: number;
  /** Where in the word they lie. */
  readonly offset: number;
  /** The four that end the word, or else begin it: most that only look like the word differ in these. */
  readonly other: number;
  readonly otherOffset: number;
  readonly word: string;
  /** The place of the word among all. */
  readonly number: number;
  /** Another part with the same hash. */
  readonly next: Part | undefined;
}

type Parts = readonly (Part | undefined)[];

/** Of 16 bits: few of them are those of parts, and their table stays in a processor's near memory. */
const hashes = 0x10000;

/**
 * Makes a search for all of the words. It looks at four bytes at every step, which is as long as it can be while each word has such
 * four in it, wherever it stands: five bytes where the shortest word has eight. So a word has a part for each of the ways in which it
 * can lie, the rarest that it has. No lookup waits for the one before it, as it would in a search that jumps, and a processor does
 * several at once.
 *
 * @param words a character a byte, at least 4 each
 * @param sample bytes like those that will be searched, up to 64 KiB
 */
export function createKeywordSearch(words: readonly string[], sample: Uint8Array): KeywordSearch {
  const step = Math.min(0xff, ...words.map(({ length }) => length - 3));
  const { places, parts } = partsOf(words, step, sample);
  return (bytes, end) => search(viewOf(bytes), end, step, places, parts);
}

const sharedFinders = new WeakMap<readonly string[], KeywordSearch>();

/** Returns a search that is built once per list of words. For a short log, tuning a search costs more than it saves. */
export function sharedFinder(words: readonly string[]): KeywordSearch {
  const find = sharedFinders.get(words) ?? createKeywordSearch(words, new Uint8Array(0));
  sharedFinders.set(words, find);
  return find;
}

function search(bytes: DataView, end: number, step: number, places: Uint16Array, parts: Parts): number[] {
  const found: number[] = [];
  for (let at = nextPart(bytes, 0, end, step, places); at < end; at = nextPart(bytes, at + step, end, step, places)) {
    const four = bytes.getInt32(at, true);
    for (let part = parts[places[hashAt(bytes, at)] as number]; part; part = part.next) {
      const start = at - part.offset;
      if (part.four === four && standsAt(part, bytes, start, end)) insert(found, start, part.number);
    }
  }
  return found;
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

function hashAt(bytes: DataView, at: number): number {
  return Math.imul(bytes.getInt32(at, true), 0x9e3779b1) >>> 16;
}

/** The first place from there on, by steps, at which a part may lie; `end` where there is none. */
function nextPart(bytes: DataView, from: number, end: number, wide: number, places: Uint16Array): number {
  // The masks change nothing, and tell V8 that no sum overflows; with them and four steps in a turn it is quicker.
  const step = wide & 0xff;
  let at = from & 0xffffff;
  for (const last = end - 3 * step - 4; at <= last; at = (at + step) & 0xffffff) {
    if (places[hashAt(bytes, at)] !== 0) return at;
    at += step;
    if (places[hashAt(bytes, at)] !== 0) return at;
    at += step;
    if (places[hashAt(bytes, at)] !== 0) return at;
    at += step;
    if (places[hashAt(bytes, at)] !== 0) return at;
  }
  for (; at + 4 <= end; at += step) if (places[hashAt(bytes, at)] !== 0) return at;
  return end;
}

function standsAt({ word, other, otherOffset }: Part, bytes: DataView, start: number, end: number): boolean {
  if (start < 0 || start + word.length > end || bytes.getInt32(start + otherOffset, true) !== other) return false;
  for (let at = 0; at < word.length; at++) if (bytes.getUint8(start + at) !== word.charCodeAt(at)) return false;
  return true;
}

/** Puts it where it belongs: a word that begins sooner may be found by a part that lies later. */
function insert(found: number[], start: number, number: number): void {
  let at = found.length;
  while (at > 0 && (found[at - 2] as number) > start) at -= 2;
  if (at === found.length) found.push(start, number);
  else found.splice(at, 0, start, number);
}

/** The parts, and by a hash the place among them of those that have it: 0 where none has. */
function partsOf(words: readonly string[], step: number, sample: Uint8Array): { parts: Parts; places: Uint16Array } {
  const counts = new Uint16Array(hashes);
  const seen = viewOf(sample);
  for (let at = 0; at + 4 <= sample.length; at++) (counts[hashAt(seen, at)] as number)++;

  const parts: (Part | undefined)[] = [undefined];
  const places = new Uint16Array(hashes);
  for (const [number, word] of words.entries()) {
    const bytes = viewOf(Buffer.from(word, "latin1"));
    const last = word.length - 4;
    const countAt = (offset: number) => counts[hashAt(bytes, offset)] as number;
    for (let first = 0; first < step; first++) {
      let offset = first;
      for (let at = first + step; at <= last; at += step) if (countAt(at) < countAt(offset)) offset = at;
      const otherOffset = offset === last ? 0 : last;
      const [four, other] = [bytes.getInt32(offset, true), bytes.getInt32(otherOffset, true)];
      const hash = hashAt(bytes, offset);
      const part = { four, offset, other, otherOffset, word, number, next: parts[places[hash] as number] };
      places[hash] = parts.push(part) - 1;
    }
  }
  return { parts, places };
}
