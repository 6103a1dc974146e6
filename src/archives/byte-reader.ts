/** Reads what is longer than a memory should hold, from any place on. */
import { BrokenArchiveError, type ByteSource } from "./byte-source.ts";

/** A copy of the bytes from one place to another. */
export async function readByteRange(raw: ByteSource, from: number, to: number): Promise<Buffer> {
  const parts: Uint8Array[] = [];
  for await (const part of raw.part(from, to)) parts.push(new Uint8Array(part));
  return Buffer.concat(parts);
}

/** To read on is as fast as to begin anew behind so many bytes. */
const fewBytes = 1 << 18;

/** Reads small parts that lie near each other, many at once. */
export class BufferedReader {
  readonly #raw: ByteSource;
  #from = 0;
  #bytes: Buffer = Buffer.alloc(0);

  constructor(raw: ByteSource) {
    this.#raw = raw;
  }

  /** Those from one place to another, or as many of them as there are. */
  async part(from: number, to: number): Promise<Buffer> {
    return (await this.behind(from, to - from)).subarray(0, to - from);
  }

  /** Those from a place on: so many, if there are, and maybe more. */
  async behind(from: number, least: number): Promise<Buffer> {
    const end = Math.min(from + least, this.#raw.length ?? Number.POSITIVE_INFINITY);
    if (from < this.#from || end > this.#from + this.#bytes.length) {
      this.#bytes = await readByteRange(this.#raw, from, from + Math.max(least, fewBytes));
      this.#from = from;
    }
    return this.#bytes.subarray(from - this.#from);
  }
}

/** Takes bytes out of pieces, in their order; where these break off, there are fewer. */
export class SequentialReader {
  at = 0;
  isBroken = false;
  readonly #raw: ByteSource | undefined;
  #pieces: AsyncIterator<Uint8Array>;
  #piece: Uint8Array = new Uint8Array(0);

  /** @param from what can be read from any place on; pieces can only be read to where something lies */
  constructor(from: ByteSource | AsyncIterable<Uint8Array>) {
    this.#raw = "part" in from ? from : undefined;
    this.#pieces = ("part" in from ? from.part(0) : from)[Symbol.asyncIterator]();
  }

  /** A copy of the next ones, which a slice of a Buffer would not be. */
  async take(count: number): Promise<Uint8Array> {
    const parts: Uint8Array[] = [];
    for await (const part of this.next(count)) parts.push(new Uint8Array(part));
    return parts.length === 1 && parts[0] ? parts[0] : Buffer.concat(parts);
  }

  async skip(count: number): Promise<void> {
    const { length } = this.#raw ?? {};
    if (this.#raw && length !== undefined && count > this.#piece.length + fewBytes) {
      await this.close();
      this.at = Math.min(this.at + count, length);
      this.#piece = new Uint8Array(0);
      this.#pieces = this.#raw.part(this.at)[Symbol.asyncIterator]();
    } else for await (const _ of this.next(count));
  }

  async close(): Promise<void> {
    await this.#pieces.return?.();
  }

  /** The next ones as they come: each piece is good only until the next is asked for. */
  async *next(count: number): AsyncGenerator<Uint8Array> {
    for (let left = count; left > 0; ) {
      if (this.#piece.length === 0 && !(await this.#fill())) return;
      const part = this.#piece.subarray(0, left);
      this.#piece = this.#piece.subarray(part.length);
      this.at += part.length;
      left -= part.length;
      yield part;
    }
  }

  async #fill(): Promise<boolean> {
    try {
      while (this.#piece.length === 0) {
        const next = await this.#pieces.next();
        if (next.done) return false;
        this.#piece = next.value;
      }
      return true;
    } catch (error) {
      if (!(error instanceof BrokenArchiveError)) throw error;
      this.isBroken = true;
      return false;
    }
  }
}

/** All bytes. The file is not open while nobody asks for more, which may be for ever. */
async function* inSteps(raw: ByteSource): AsyncGenerator<Uint8Array> {
  const { length = 0 } = raw;
  for (let at = 0; at < length; at += fewBytes) yield await readByteRange(raw, at, Math.min(length, at + fewBytes));
}

/** So many places are remembered at which somebody stopped: each takes as much memory as it takes to unpack. */
const mostStops = 8;

/** Parts of what can only be unpacked from its beginning: who wants one goes on where another one ended. */
export class RestartableReader {
  readonly #begin: () => AsyncIterable<Uint8Array>;
  /** In the order of their places. */
  #stopped: SequentialReader[] = [];

  /** @param unpack gives them, of packed bytes */
  constructor(raw: ByteSource, unpack: (packed: AsyncIterable<Uint8Array>) => AsyncIterable<Uint8Array>) {
    this.#begin = () => unpack(inSteps(raw));
  }

  async *part(from: number, to: number): AsyncGenerator<Uint8Array> {
    const nearest = this.#stopped.findLast(({ at }) => at <= from);
    this.#stopped = this.#stopped.filter((bytes) => bytes !== nearest);
    const bytes = nearest ?? new SequentialReader(this.#begin());
    await bytes.skip(from - bytes.at);
    yield* bytes.next(to - bytes.at);
    const stopped = [...this.#stopped, bytes].sort((a, b) => a.at - b.at);
    // The furthest one is of use to the fewest.
    this.#stopped = stopped.slice(0, mostStops);
    for (const one of stopped.slice(mostStops)) await one.close();
  }
}
