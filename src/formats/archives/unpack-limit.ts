// The library imports this file, so it must not import node:zlib.

/** Whatever the compression ratio. */
export const alwaysAllowedBytes = 256 << 20;
/** For larger files. Real logs have a ratio of 10 to 50. */
export const maxRatio = 250;

export function exceedsSizeLimit(unpackedBytes: number, packedBytes: number): boolean {
  return unpackedBytes > alwaysAllowedBytes && unpackedBytes > packedBytes * maxRatio;
}
