/** Limits the unpacked size of a compressed file, to protect against decompression bombs. */

/** An unpacked size up to this many bytes is allowed, whatever the compression ratio. */
export const alwaysAllowedBytes = 256 << 20;
/**
 * The highest compression ratio allowed for a file larger than `alwaysAllowedBytes`. Real logs have a ratio of 10 to
 * 50.
 */
export const maxRatio = 250;

/** Returns true if a file looks like a decompression bomb: it unpacks to a huge size from very few bytes. */
export function exceedsSizeLimit(unpackedBytes: number, packedBytes: number): boolean {
  return unpackedBytes > alwaysAllowedBytes && unpackedBytes > packedBytes * maxRatio;
}
