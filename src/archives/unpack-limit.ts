/** The limit on how much a compressed file may unpack to. */

/** Any compressed file may unpack to this many bytes. */
export const alwaysAllowedBytes = 256 << 20;
/** The maximum compression ratio for larger output. Logs compress by a factor of 10 to 50. */
export const maxRatio = 250;

/** Checks whether the unpacked size `made` is implausibly large for logs of `packed` compressed bytes. */
export function exceedsSizeLimit(made: number, packed: number): boolean {
  return made > alwaysAllowedBytes && made > packed * maxRatio;
}
