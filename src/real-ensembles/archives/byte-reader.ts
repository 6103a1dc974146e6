import { BrokenArchiveError, type ByteSource } from "./byte-stream.ts";

/** Returns a copy. `to` is exclusive. */
export async function readByteRange(raw: ByteSource, from: number, to: number): Promise<Buffer> {
  const parts: Uint8Array[] = [];
  for await (const part of raw.part(from, to)) parts.push(new Uint8Array(part));
  return Buffer.concat(parts);
}

/** A longer skip reopens the file at the new offset, which is faster than reading through the gap. */
const blockBytes = 1 << 18;

/** Serves many small reads at nearby offsets with one real read. */
export class BufferedReader {
  readonly #raw: ByteSource;
  #from = 0;
  #bytes: Buffer = Buffer.alloc(0);

  constructor(raw: ByteSource) {
    this.#raw = raw;
  }

  async part(from: number, to: number): Promise<Buffer> {
    return (await this.readAtLeast(from, to - from)).subarray(0, to - from);
  }

  /** Returns fewer bytes only if the source ends. */
  async readAtLeast(from: number, minBytes: number): Promise<Buffer> {
    const end = Math.min(from + minBytes, this.#raw.length ?? Number.POSITIVE_INFINITY);
    if (from < this.#from || end > this.#from + this.#bytes.length) {
      this.#bytes = await readByteRange(this.#raw, from, from + Math.max(minBytes, blockBytes));
      this.#from = from;
    }
    return this.#bytes.subarray(from - this.#from);
  }
}

/** If the stream is truncated or damaged, reads return fewer bytes. */
export class SequentialReader {
  at = 0;
  isBroken = false;
  readonly #raw: ByteSource | undefined;
  #chunks: AsyncIterator<Uint8Array>;
  #chunk: Uint8Array = new Uint8Array(0);

  /** Skipping is fast only in a `ByteSource`. */
  constructor(from: ByteSource | AsyncIterable<Uint8Array>) {
    this.#raw = "part" in from ? from : undefined;
    this.#chunks = ("part" in from ? from.part(0) : from)[Symbol.asyncIterator]();
  }

  /** Returns a copy. */
  async take(count: number): Promise<Uint8Array> {
    const parts: Uint8Array[] = [];
    for await (const part of this.next(count)) parts.push(new Uint8Array(part));
    return parts.length === 1 && parts[0] ? parts[0] : Buffer.concat(parts);
  }

  async skip(count: number): Promise<void> {
    const { length } = this.#raw ?? {};
    if (this.#raw && length !== undefined && count > this.#chunk.length + blockBytes) {
      await this.close();
      this.at = Math.min(this.at + count, length);
      this.#chunk = new Uint8Array(0);
      this.#chunks = this.#raw.part(this.at)[Symbol.asyncIterator]();
    } else for await (const _ of this.next(count));
  }

  async close(): Promise<void> {
    await this.#chunks.return?.();
  }

  /** A chunk is valid only until the next is requested. */
  async *next(count: number): AsyncGenerator<Uint8Array> {
    for (let left = count; left > 0;) {
      if (this.#chunk.length === 0 && !(await this.#fill())) return;
      const part = this.#chunk.subarray(0, left);
      this.#chunk = this.#chunk.subarray(part.length);
      this.at += part.length;
      left -= part.length;
      yield part;
    }
  }

  async #fill(): Promise<boolean> {
    try {
      while (this.#chunk.length === 0) {
        const next = await this.#chunks.next();
        if (next.done) return false;
        this.#chunk = next.value;
      }
      return true;
    } catch (error) {
      if (!(error instanceof BrokenArchiveError)) throw error;
      this.isBroken = true;
      return false;
    }
  }
}

/** Opens the file once per block, so nothing stays open if the caller stops reading. */
async function* readInBlocks(raw: ByteSource): AsyncGenerator<Uint8Array> {
  const { length = 0 } = raw;
  for (let at = 0; at < length; at += blockBytes) yield await readByteRange(raw, at, Math.min(length, at + blockBytes));
}

/** Each open decompressor uses memory. */
const maxSuspendedReaders = 8;

/**
 * Reads ranges of compressed data. Decompression cannot jump, and restarting is slow, so a read continues where an
 * earlier one stopped.
 */
export class RestartableReader {
  readonly #startDecompressing: () => AsyncIterable<Uint8Array>;
  /** Sorted by offset. */
  #suspended: SequentialReader[] = [];

  constructor(raw: ByteSource, unpack: (packed: AsyncIterable<Uint8Array>) => AsyncIterable<Uint8Array>) {
    this.#startDecompressing = () => unpack(readInBlocks(raw));
  }

  async *part(from: number, to: number): AsyncGenerator<Uint8Array> {
    const nearest = this.#suspended.findLast(({ at }) => at <= from);
    this.#suspended = this.#suspended.filter((bytes) => bytes !== nearest);
    const bytes = nearest ?? new SequentialReader(this.#startDecompressing());
    await bytes.skip(from - bytes.at);
    try {
      yield* bytes.next(to - bytes.at);
    } finally {
      // The caller may stop early, as at the damage in a transaction log.
      await this.#suspend(bytes);
    }
  }

  async #suspend(bytes: SequentialReader): Promise<void> {
    const stopped = [...this.#suspended, bytes].sort((a, b) => a.at - b.at);
    // A decompressor only moves forwards, so one at a low offset can serve more reads.
    this.#suspended = stopped.slice(0, maxSuspendedReaders);
    for (const one of stopped.slice(maxSuspendedReaders)) await one.close();
  }
}
