/** Limits the unpacked size of a compressed file, to protect against decompression bombs. */

/** An unpacked size up to this many bytes is allowed, whatever the compression ratio. */
export const alwaysAllowedBytes = 256 << 20;
/**
 * The maximum compression ratio for a file that unpacks to more than `alwaysAllowedBytes`. Logs compress by a factor of
 * 10 to 50.
 */
export const maxRatio = 250;

/**
 * Returns true if a file looks like a decompression bomb. `made` is its unpacked size and `packed` is its compressed
 * size, in bytes.
 */
export function exceedsSizeLimit(made: number, packed: number): boolean {
  return made > alwaysAllowedBytes && made > packed * maxRatio;
}
