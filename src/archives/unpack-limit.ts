/** The limit on how much a compressed file may unpack to. */

/** So much, in bytes, may come of anything that is packed. */
export const harmless = 256 << 20;
/** Beyond that no more than so many times what it is packed: logs become 10 to 50 times as much. */
export const mostTimes = 250;

/** Whether something unpacks to more than logs do. */
export function exceedsSizeLimit(made: number, packed: number): boolean {
  return made > harmless && made > packed * mostTimes;
}
