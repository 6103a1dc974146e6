/** Limits how much archive data is kept in memory. */
import { InputError } from "../../errors/input-error.ts";
import type { ByteSource } from "./byte-stream.ts";

/**
 * How many MB of compressed archive data may be kept in memory. Logs compress well, so 256 MB can hold several GB of
 * log text.
 */
export const maxMegabytes = 256;
const maxBytes = maxMegabytes * 1e6;

/**
 * Limits how much memory is used to cache the files inside an archive. Whole files may be cached at first. Near the
 * limit, only the start of each further file is cached.
 */
export class MemoryBudget {
  readonly #limit: number;
  #bytes = 0;

  constructor(limit = maxBytes) {
    this.#limit = limit;
  }

  /**
   * Whether whole files may still be kept in memory. Once 75% of the budget is used, only the first bytes of each file
   * are kept.
   */
  get hasRoomForWholeFiles(): boolean {
    return this.#bytes < this.#limit * 0.75;
  }

  /**
   * Returns a copy of the bytes, or an empty array if the memory budget is used up. Copying lets the parent buffer be
   * freed.
   */
  keep(packed: Uint8Array): Uint8Array {
    if (this.#bytes >= this.#limit) return new Uint8Array(0);
    this.#bytes += packed.length;
    return new Uint8Array(packed);
  }
}

/** Buffers a pipe in memory, so that it can be read at any offset. */
export async function bufferInMemory(file: string, chunks: AsyncIterable<Uint8Array>): Promise<ByteSource> {
  const parts: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of chunks) {
    if (chunk.length > 0) parts.push(new Uint8Array(chunk));
    length += chunk.length;
    if (length > maxBytes) throw new InputError([{ file, fault: ["longPipe", maxMegabytes] }]);
  }
  return {
    length,
    async *part(from, to = length) {
      let at = 0;
      for (const part of parts) {
        if (at + part.length > from && at < to) yield part.subarray(Math.max(0, from - at), to - at);
        at += part.length;
      }
    },
  };
}
