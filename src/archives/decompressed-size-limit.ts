/** Limits the unpacked size of a compressed file, to protect against decompression bombs. */

/** An unpacked size up to this many bytes is allowed, whatever the compression ratio. */
export const alwaysAllowedBytes = 256 << 20;
/**
 * The maximum compression ratio for a file that unpacks to more than `alwaysAllowedBytes`. Logs compress by a factor of
 * 10 to 50.
 */
export const maxRatio = 250;

/**
 * Returns true if a file looks like a decompression bomb. `unpackedBytes` is its unpacked size and `packedBytes` is its compressed
 * size, in bytes.
 */
export function exceedsSizeLimit(unpackedBytes: number, packedBytes: number): boolean {
  return unpackedBytes > alwaysAllowedBytes && unpackedBytes > packedBytes * maxRatio;
}
