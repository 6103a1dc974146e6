// The library imports this file, so it must not import node:zlib.

/** Whatever the compression ratio. */
export const alwaysAllowedBytes = 256 << 20;
/** For larger files. Real logs have a ratio of 10 to 50. */
export const maxRatio = 250;

/** ZooKeeper pads each transaction log with zeros to this size, so even a tiny data directory expands a lot. */
export const paddedLogBytes = 64 << 20;
/** Keeps the limit finite for a bomb that imitates transaction logs. */
export const maxPaddedLogs = 64;

export function exceedsSizeLimit(unpackedBytes: number, packedBytes: number, transactionLogs = 0): boolean {
  const paddingBytes = Math.min(transactionLogs, maxPaddedLogs) * paddedLogBytes;
  return unpackedBytes > alwaysAllowedBytes + paddingBytes && unpackedBytes > packedBytes * maxRatio;
}
