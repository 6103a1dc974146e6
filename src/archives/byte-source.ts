/** Bytes as they are, packed or not. */
export interface ByteSource {
  /** Undefined for a pipe or a device, which can be read once alone. */
  readonly length: number | undefined;
  /** Those from one place to another, or to the end. Each piece is good only until the next is asked for. */
  part(from: number, to?: number): AsyncIterable<Uint8Array>;
}

/** Compressed data end too early or are damaged. */
export class BrokenArchiveError extends Error {
  /** @param isTold whether the user knows already, of an archive in which they lie */
  constructor(readonly isTold = false) {
    super();
  }
}
