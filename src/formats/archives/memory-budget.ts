import { InputError } from "../../errors/input-error.ts";
import type { ByteSource } from "./byte-stream.ts";

/** Of compressed data. Logs compress well, so this can hold several GB of text. */
export const maxMegabytes = 256;
const maxBytes = maxMegabytes * 1e6;

/** Limits the cache of archived files. Near the limit, only the start of each further file is cached. */
export class MemoryBudget {
  readonly #limit: number;
  #bytes = 0;

  constructor(limit = maxBytes) {
    this.#limit = limit;
  }

  get hasRoomForWholeFiles(): boolean {
    return this.#bytes < this.#limit * 0.75;
  }

  /** Returns a copy, so that the parent buffer can be freed, or an empty array if the budget is used up. */
  keep(packed: Uint8Array): Uint8Array {
    if (this.#bytes >= this.#limit) return new Uint8Array(0);
    this.#bytes += packed.length;
    return new Uint8Array(packed);
  }
}

/** Lets a pipe be read at any offset. */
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
