/** A source of raw bytes, which may be compressed. */
export interface ByteSource {
  /** The size of the source in bytes. Undefined for a pipe or a device, which can be read only once. */
  readonly length: number | undefined;
  /**
   * Streams the bytes between the offsets `from` and `to` (default: the end). Each chunk is valid only until the next
   * one is requested.
   */
  part(from: number, to?: number): AsyncIterable<Uint8Array>;
}

/** Thrown if compressed data is truncated or damaged. */
export class BrokenArchiveError extends Error {
  /** @param isReported true if the user has already been warned that the archive is damaged */
  constructor(readonly isReported = false) {
    super();
  }
}
