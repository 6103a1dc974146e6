/** Protects against decompression bombs by limiting the unpacked size. */
import type { ErrorCode } from "../errors/error-codes.ts";
import { InputError } from "../errors/input-error.ts";
import { BrokenArchiveError } from "./byte-source.ts";
import { decompress } from "./decompress.ts";
import { formatUnpackCommand, looksLikeGzip } from "./detect-format.ts";
import { alwaysAllowedBytes, exceedsSizeLimit, maxRatio } from "./unpack-limit.ts";

/**
 * The number of decompressed bytes that are delivered without checking the compression ratio. Many callers need only
 * the start of a file.
 */
const unbufferedBytes = 256 << 10;
const stepBytes = 16 << 10;
/**
 * The maximum number of decompressed bytes that are held back while a file looks like a decompression bomb. Further
 * output is discarded. If the file proves harmless, it is decompressed a second time.
 */
const maxHeldBytes = 16 << 20;
/**
 * After this many compressed bytes, output is no longer held back. From then on, a file with a suspicious compression
 * ratio has already exceeded the size limit and been rejected.
 */
const decidingBytes = alwaysAllowedBytes / maxRatio;

/**
 * Decompresses a stream and enforces the limit on its unpacked size.
 *
 * @param fault the error to report for `file` if the limit is exceeded
 * @throws {InputError} as soon as the limit is exceeded
 */
export async function* decompressWithLimit(
  packed: AsyncIterable<Uint8Array>,
  file: string,
  fault: ErrorCode,
  unpack: typeof decompress = decompress,
): AsyncGenerator<Uint8Array> {
  const input = new RestartableInput(packed, unpack !== decompress);
  let made = 0;
  const count = (chunk: Uint8Array) => {
    made += chunk.length;
    if (exceedsSizeLimit(made, input.taken)) throw new InputError([{ file, fault }]);
  };
  // Hold back the decompressed output while the compression ratio is suspiciously high. This avoids slow parsing of a
  // file that is then rejected as too large.
  const held: Uint8Array[] = [];
  let delivered = 0;
  let isDiscarding = false;
  try {
    try {
      for await (const chunk of unpack(input.steps())) {
        count(chunk);
        if (isDiscarding) {
          if (input.taken > decidingBytes) break;
          continue;
        }
        held.push(chunk);
        const isDecided = input.isPacked === false || input.taken > decidingBytes;
        if (isDecided) input.forget();
        // Deliver the buffered output if the compression ratio is acceptable. The last block of input is left out of
        // the ratio, because it may not be decompressed yet.
        if (isDecided || made <= unbufferedBytes || made <= (input.taken - stepBytes) * maxRatio) {
          delivered = made;
          yield* held.splice(0);
        } else if (made - delivered > maxHeldBytes) {
          isDiscarding = true;
          held.length = 0;
        }
      }
    } catch (error) {
      if (!(error instanceof BrokenArchiveError)) throw error;
      yield* held;
      // If output was discarded, do not throw yet. The file is decompressed again below, which delivers the intact data
      // and then throws the same error.
      if (!isDiscarding) throw error;
    }
    yield* held;
    if (!isDiscarding) return;
    // Second pass: the file is within the size limit so far, so decompress it again and deliver the output that was
    // discarded.
    made = 0;
    for await (const chunk of unpack(input.steps())) {
      input.forget();
      count(chunk);
      if (made > delivered) yield chunk.subarray(Math.max(0, chunk.length - (made - delivered)));
    }
  } finally {
    await input.close();
  }
}

/**
 * Feeds compressed bytes to a decompressor in small blocks, so that the compression ratio is known early. It keeps the
 * first blocks so that decompression can be restarted.
 */
class RestartableInput {
  /** The number of compressed bytes fed to the decompressor since decompression last started. */
  taken = 0;
  /** Whether the input is compressed. Undefined until its first bytes have arrived. */
  isPacked: boolean | undefined;
  readonly #chunks: AsyncIterator<Uint8Array>;
  readonly #kept: Uint8Array[] = [];
  /** The part of the current input chunk that has not been fed to the decompressor yet. */
  #rest: Uint8Array = new Uint8Array(0);
  #isKeeping = true;
  #failure: unknown;

  constructor(chunks: AsyncIterable<Uint8Array>, isKnownPacked: boolean) {
    this.#chunks = chunks[Symbol.asyncIterator]();
    this.isPacked = isKnownPacked || undefined;
  }

  /**
   * Yields the input in small blocks, starting from its first byte. It can be called again to restart, until `forget`
   * is called.
   */
  async *steps(): AsyncGenerator<Uint8Array> {
    this.taken = 0;
    for (const step of [...this.#kept]) {
      this.taken += step.length;
      yield step;
    }
    if (this.#failure) throw this.#failure;
    while (this.#rest.length > 0 || (await this.#fill())) {
      // Cut compressed input into small blocks. An empty chunk signals idle input and is passed on.
      const step = this.isPacked ? this.#rest.subarray(0, stepBytes) : this.#rest;
      this.#rest = this.#rest.subarray(step.length);
      if (this.isPacked !== false && this.#isKeeping) this.#kept.push(new Uint8Array(step));
      this.taken += step.length;
      yield step;
    }
  }

  /** Discards the input blocks kept for restarting decompression, and stops keeping new ones. */
  forget(): void {
    this.#isKeeping = false;
    this.#kept.length = 0;
  }

  async #fill(): Promise<boolean> {
    try {
      const next = await this.#chunks.next();
      if (next.done) return false;
      this.#rest = next.value;
    } catch (error) {
      this.#failure = error;
      throw error;
    }
    if (this.#rest.length > 0) this.isPacked ??= looksLikeGzip(this.#rest);
    return true;
  }

  async close(): Promise<void> {
    await this.#chunks.return?.();
  }
}

/**
 * Returns the bytes of a file, unpacked if they are gzip.
 *
 * @param file its name for messages, `-` for standard input
 * @throws {InputError} as soon as the unpacked size passes the limit
 */
export function gunzipBounded(file: string, bytes: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  return decompressWithLimit(bytes, file, ["unpacksToMore", formatUnpackCommand("gzip -dk", file)]);
}
