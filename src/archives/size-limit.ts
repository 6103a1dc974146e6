/** Protects against decompression bombs by limiting the unpacked size. */
import type { ErrorCode } from "../errors/error-codes.ts";
import { InputError } from "../errors/input-error.ts";
import { BrokenArchiveError } from "./byte-source.ts";
import { decompress } from "./decompress.ts";
import { formatUnpackCommand, looksLikeGzip } from "./detect-format.ts";
import { alwaysAllowedBytes, exceedsSizeLimit, maxRatio } from "./unpack-limit.ts";

/** The first bytes are never held back, because many callers need only the start of a file. */
const passedAtOnce = 256 << 10;
const stepBytes = 16 << 10;
/** If more output than this would be held back, it is discarded and later unpacked again. */
const maxHeldBytes = 16 << 20;
/** After this many packed bytes, too high a ratio exceeds the limit at once, so no output needs to be held back. */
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
  const input = new PackedInput(packed, unpack !== decompress);
  let made = 0;
  const count = (piece: Uint8Array) => {
    made += piece.length;
    if (exceedsSizeLimit(made, input.taken)) throw new InputError([{ file, fault }]);
  };
  // While the ratio is too high, output is held back: parsing it could take much longer than reaching the limit.
  const held: Uint8Array[] = [];
  let delivered = 0;
  let isDiscarding = false;
  try {
    try {
      for await (const piece of unpack(input.steps())) {
        count(piece);
        if (isDiscarding) {
          if (input.taken > decidingBytes) break;
          continue;
        }
        held.push(piece);
        const isDecided = input.isPacked === false || input.taken > decidingBytes;
        if (isDecided) input.forget();
        // The last step may not be unpacked yet, so it does not count.
        if (isDecided || made <= passedAtOnce || made <= (input.taken - stepBytes) * maxRatio) {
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
      // The second pass delivers what precedes the damage, and then fails in the same way.
      if (!isDiscarding) throw error;
    }
    yield* held;
    if (!isDiscarding) return;
    // The file is within the limit so far, so the discarded output is unpacked again.
    made = 0;
    for await (const piece of unpack(input.steps())) {
      input.forget();
      count(piece);
      if (made > delivered) yield piece.subarray(Math.max(0, piece.length - (made - delivered)));
    }
  } finally {
    await input.close();
  }
}

/** Delivers packed bytes in small steps, so that the ratio is known early. Keeps the first of them for a second pass. */
class PackedInput {
  /** Number of bytes delivered in the current pass. */
  taken = 0;
  /** Undefined until the first bytes have arrived. */
  isPacked: boolean | undefined;
  readonly #pieces: AsyncIterator<Uint8Array>;
  readonly #kept: Uint8Array[] = [];
  /** The part of the current piece that has not been delivered. */
  #rest: Uint8Array = new Uint8Array(0);
  #isKeeping = true;
  #failure: unknown;

  constructor(pieces: AsyncIterable<Uint8Array>, isKnownPacked: boolean) {
    this.#pieces = pieces[Symbol.asyncIterator]();
    this.isPacked = isKnownPacked || undefined;
  }

  /** Starts a pass from the first byte. This is possible until `forget` is called. */
  async *steps(): AsyncGenerator<Uint8Array> {
    this.taken = 0;
    for (const step of [...this.#kept]) {
      this.taken += step.length;
      yield step;
    }
    if (this.#failure) throw this.#failure;
    while (this.#rest.length > 0 || (await this.#fill())) {
      // An empty piece marks a pause, and is passed on.
      const step = this.isPacked ? this.#rest.subarray(0, stepBytes) : this.#rest;
      this.#rest = this.#rest.subarray(step.length);
      if (this.isPacked !== false && this.#isKeeping) this.#kept.push(new Uint8Array(step));
      this.taken += step.length;
      yield step;
    }
  }

  /** Stops keeping steps, because no second pass will start. */
  forget(): void {
    this.#isKeeping = false;
    this.#kept.length = 0;
  }

  async #fill(): Promise<boolean> {
    try {
      const next = await this.#pieces.next();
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
    await this.#pieces.return?.();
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
