/**
 * Protects against decompression bombs. Parsing a bomb would waste time, so the data of a file that expands
 * suspiciously fast is held back until the file looks harmless.
 */

import type { ErrorCode } from "../../core/errors/error-codes.ts";
import { InputError } from "../../core/errors/input-error.ts";
import { BrokenArchiveError } from "./byte-stream.ts";
import { decompress } from "./decompress.ts";
import { formatUnpackCommand, looksLikeGzip } from "./detect-binary-format.ts";
import { alwaysAllowedBytes, exceedsSizeLimit, maxRatio } from "./unpack-limit.ts";

/** Always delivered, because callers often need only the start of a file. */
const unbufferedBytes = 256 << 10;
const inputBlockBytes = 16 << 10;
/** Beyond this, held data is discarded, and unpacked again if the file turns out to be harmless. */
const maxHeldBytes = 16 << 20;
/** After this much input (about 1 MB), output is no longer held back. The size limit still applies. */
const bombDetectionBytes = alwaysAllowedBytes / maxRatio;

interface Unpacking {
  readonly unpack?: typeof decompress;
  /** Set for an archive, whose transaction logs raise the limit. */
  readonly mayHoldData?: boolean;
}

/** Looks for the signature and version with which such a file begins. */
function hasTransactionLog(chunk: Uint8Array): boolean {
  return Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length).includes("ZKLG\0\0\0\x02");
}

/** @throws {InputError} with `fault`, as soon as the size limit is exceeded */
export async function* decompressWithLimit(
  packed: AsyncIterable<Uint8Array>,
  file: string,
  fault: ErrorCode,
  { unpack = decompress, mayHoldData = false }: Unpacking = {},
): AsyncGenerator<Uint8Array> {
  const input = new RestartableInput(packed, unpack !== decompress);
  let unpackedBytes = 0;
  let transactionLogs = 0;
  const count = (chunk: Uint8Array) => {
    unpackedBytes += chunk.length;
    if (mayHoldData && hasTransactionLog(chunk)) transactionLogs++;
    if (exceedsSizeLimit(unpackedBytes, input.bytesFed, transactionLogs)) throw new InputError([{ file, fault }]);
  };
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
      // The caller should get the intact data before the error. If some was discarded, the second pass recovers it.
      if (!isDiscarding) throw error;
    }
    yield* held;
    if (!isDiscarding) return;
    // The file is within the limit after all, so unpack it again to recover the discarded data.
    unpackedBytes = 0;
    transactionLogs = 0;
    for await (const chunk of unpack(input.blocks())) {
      input.disableRestart();
      count(chunk);
      if (unpackedBytes > delivered) yield chunk.subarray(Math.max(0, chunk.length - (unpackedBytes - delivered)));
    }
  } finally {
    await input.close();
  }
}

/** Feeds a decompressor in small blocks, and can replay them to recover discarded output. */
class RestartableInput {
  /** Since decompression last started. */
  bytesFed = 0;
  /** Undefined until the first bytes have arrived. */
  isPacked: boolean | undefined;
  readonly #chunks: AsyncIterator<Uint8Array>;
  readonly #kept: Uint8Array[] = [];
  #rest: Uint8Array = new Uint8Array(0);
  #isKeeping = true;
  #failure: unknown;

  constructor(chunks: AsyncIterable<Uint8Array>, isKnownPacked: boolean) {
    this.#chunks = chunks[Symbol.asyncIterator]();
    this.isPacked = isKnownPacked || undefined;
  }

  /** Starts at the first byte. It can be called again, but not after `disableRestart`. */
  async *blocks(): AsyncGenerator<Uint8Array> {
    this.bytesFed = 0;
    for (const block of [...this.#kept]) {
      this.bytesFed += block.length;
      yield block;
    }
    if (this.#failure) throw this.#failure;
    while (this.#rest.length > 0 || (await this.#fill())) {
      // With small blocks, a bomb is detected early.
      const block = this.isPacked ? this.#rest.subarray(0, inputBlockBytes) : this.#rest;
      this.#rest = this.#rest.subarray(block.length);
      if (this.isPacked !== false && this.#isKeeping) this.#kept.push(new Uint8Array(block));
      this.bytesFed += block.length;
      yield block;
    }
  }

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

/** `file` is `-` for standard input. Throws InputError as soon as the file proves to be a bomb. */
export function gunzipBounded(file: string, bytes: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  return decompressWithLimit(bytes, file, ["unpacksToMore", formatUnpackCommand("gzip -dk", file)]);
}
