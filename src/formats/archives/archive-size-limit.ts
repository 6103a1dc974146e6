/**
 * Protects against decompression bombs: small files that unpack to a huge size.
 *
 * Parsing a bomb's data would waste time. So if a file expands suspiciously fast, its data is held back until the file
 * looks harmless.
 */
import type { ErrorCode } from "../../errors/error-codes.ts";
import { InputError } from "../../errors/input-error.ts";
import { BrokenArchiveError } from "./byte-stream.ts";
import { decompress } from "./decompress.ts";
import { alwaysAllowedBytes, exceedsSizeLimit, maxRatio } from "./decompressed-size-limit.ts";
import { formatUnpackCommand, looksLikeGzip } from "./detect-binary-format.ts";

/**
 * The first 256 KB of unpacked data always go straight to the caller, even if the file looks like a decompression bomb.
 * Callers often need only the start of a file.
 */
const unbufferedBytes = 256 << 10;
const inputBlockBytes = 16 << 10;
/**
 * While a file is suspected to be a decompression bomb, its unpacked data is buffered, up to this many bytes. Beyond
 * that, the data is discarded, and unpacked again if the file turns out to be harmless.
 */
const maxHeldBytes = 16 << 20;
/**
 * How much of a compressed file is read before deciding that it is not a decompression bomb (about 1 MB). Until then,
 * suspicious output is held back from the caller. The limit on the unpacked size still applies afterwards.
 */
const bombDetectionBytes = alwaysAllowedBytes / maxRatio;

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
  let unpackedBytes = 0;
  const count = (chunk: Uint8Array) => {
    unpackedBytes += chunk.length;
    if (exceedsSizeLimit(unpackedBytes, input.bytesFed)) throw new InputError([{ file, fault }]);
  };
  // Buffers the unpacked data while the file looks like a decompression bomb. The caller gets the data once the file
  // looks harmless.
  const held: Uint8Array[] = [];
  let delivered = 0;
  let isDiscarding = false;
  try {
    try {
      for await (const chunk of unpack(input.blocks())) {
        count(chunk);
        if (isDiscarding) {
          if (input.bytesFed > bombDetectionBytes) break;
          continue;
        }
        held.push(chunk);
        const isDecided = input.isPacked === false || input.bytesFed > bombDetectionBytes;
        if (isDecided) input.disableRestart();
        // Yield the unpacked data unless the compression ratio so far suggests a decompression bomb.
        if (
          isDecided ||
          unpackedBytes <= unbufferedBytes ||
          unpackedBytes <= (input.bytesFed - inputBlockBytes) * maxRatio
        ) {
          delivered = unpackedBytes;
          yield* held.splice(0);
        } else if (unpackedBytes - delivered > maxHeldBytes) {
          isDiscarding = true;
          held.length = 0;
        }
      }
    } catch (error) {
      if (!(error instanceof BrokenArchiveError)) throw error;
      yield* held;
      // The file is damaged, but the caller should get the intact data before the error. The loop above may have
      // discarded some of that data to save memory. In that case, the second pass below recovers the data and then
      // throws.
      if (!isDiscarding) throw error;
    }
    yield* held;
    if (!isDiscarding) return;
    // The suspected decompression bomb is within the size limit after all. Unpack it again to recover the discarded
    // data.
    unpackedBytes = 0;
    for await (const chunk of unpack(input.blocks())) {
      input.disableRestart();
      count(chunk);
      if (unpackedBytes > delivered) yield chunk.subarray(Math.max(0, chunk.length - (unpackedBytes - delivered)));
    }
  } finally {
    await input.close();
  }
}

/**
 * Feeds compressed bytes to a decompressor in small blocks, and can replay them from the start.
 *
 * The output of a suspected decompression bomb may be discarded. If the file turns out to be harmless, the replay
 * recovers that output.
 */
class RestartableInput {
  /** The number of compressed bytes fed to the decompressor since decompression last started. */
  bytesFed = 0;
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
   * Yields the compressed input in small blocks, from its first byte. It can be called again to replay the input, but
   * not after `disableRestart`.
   */
  async *blocks(): AsyncGenerator<Uint8Array> {
    this.bytesFed = 0;
    for (const block of [...this.#kept]) {
      this.bytesFed += block.length;
      yield block;
    }
    if (this.#failure) throw this.#failure;
    while (this.#rest.length > 0 || (await this.#fill())) {
      // Cut compressed input into small blocks, so that a decompression bomb is detected early.
      const block = this.isPacked ? this.#rest.subarray(0, inputBlockBytes) : this.#rest;
      this.#rest = this.#rest.subarray(block.length);
      if (this.isPacked !== false && this.#isKeeping) this.#kept.push(new Uint8Array(block));
      this.bytesFed += block.length;
      yield block;
    }
  }

  /** Frees the saved copy of the compressed input and stops saving more. The input can then no longer be replayed. */
  disableRestart(): void {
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
 * Returns the bytes of a file, decompressed if they are gzip.
 *
 * @param file the file name for messages, `-` for standard input
 * @throws {InputError} as soon as the file proves to be a decompression bomb
 */
export function gunzipBounded(file: string, bytes: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  return decompressWithLimit(bytes, file, ["unpacksToMore", formatUnpackCommand("gzip -dk", file)]);
}
