/** What is held of archives in memory. */
import { InputError } from "../errors/input-error.ts";
import type { ByteSource } from "./byte-source.ts";

/** So much at the most, packed: of logs that is some gigabytes. */
export const maxMegabytes = 256;
const mostBytes = maxMegabytes * 1e6;

/** Room for how each file begins, and for all of some. */
export class MemoryBudget {
  readonly #most: number;
  #bytes = 0;

  constructor(most = mostBytes) {
    this.#most = most;
  }

  /** Whether there is some beyond that for beginnings. */
  get isWide(): boolean {
    return this.#bytes < this.#most * 0.75;
  }

  /** A copy: what packs bytes, or reads them, gives parts of something larger. Without room there is nothing in it. */
  keep(packed: Uint8Array): Uint8Array {
    if (this.#bytes >= this.#most) return new Uint8Array(0);
    this.#bytes += packed.length;
    return new Uint8Array(packed);
  }
}

/** All bytes of a pipe, which gives them only once, in memory. */
export async function bufferInMemory(file: string, pieces: AsyncIterable<Uint8Array>): Promise<ByteSource> {
  const parts: Uint8Array[] = [];
  let length = 0;
  for await (const piece of pieces) {
    if (piece.length > 0) parts.push(new Uint8Array(piece));
    length += piece.length;
    if (length > mostBytes) throw new InputError([{ file, fault: ["longPipe", maxMegabytes] }]);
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
