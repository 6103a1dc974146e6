/** Keeps from unpacking without end what was made to fill memories and disks. */
import type { ErrorCode } from "../errors/error-codes.ts";
import { InputError } from "../errors/input-error.ts";
import { BrokenArchiveError } from "./byte-source.ts";
import { decompress } from "./decompress.ts";
import { formatUnpackCommand, looksLikeGzip } from "./sniff.ts";
import { exceedsSizeLimit, mostTimes } from "./unpack-limit.ts";

/** The first bytes are never held back, because many callers need only the start of a file. */
const passedAtOnce = 256 << 10;
const stepBytes = 16 << 10;

/**
 * The bytes, unpacked.
 *
 * @param fault of what unpacks to more than logs do, of a file of that name
 * @throws {InputError} as soon as it does
 */
export async function* decompressWithLimit(
  packed: AsyncIterable<Uint8Array>,
  file: string,
  fault: ErrorCode,
  unpack: typeof decompress = decompress,
): AsyncGenerator<Uint8Array> {
  let [taken, made] = [0, 0];
  const counted = async function* () {
    let isPacked = unpack === decompress ? undefined : true;
    for await (const piece of packed) {
      if (piece.length > 0) isPacked ??= looksLikeGzip(piece);
      // Packed input goes in small steps, so that the ratio is known early. An empty piece marks a pause, and is passed on.
      const step = isPacked ? stepBytes : piece.length;
      let at = 0;
      do {
        const part = piece.subarray(at, at + step);
        taken += part.length;
        yield part;
        at += step;
      } while (at < piece.length);
    }
  };
  // While the ratio is too high, output is held back: parsing it could take much longer than reaching the limit.
  const held: Uint8Array[] = [];
  try {
    for await (const piece of unpack(counted())) {
      made += piece.length;
      if (exceedsSizeLimit(made, taken)) throw new InputError([{ file, fault }]);
      held.push(piece);
      // The last step may not be unpacked yet, so it does not count.
      if (made <= passedAtOnce || made <= (taken - stepBytes) * mostTimes) yield* held.splice(0);
    }
  } catch (error) {
    if (error instanceof BrokenArchiveError) yield* held;
    throw error;
  }
  yield* held;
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
