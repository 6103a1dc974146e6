/**
 * Numbers in [0, 1) by mulberry32. It is implemented here, because a seed (0 to 2^32-1) must give the same trace on
 * every machine and in every later version. `onDraw` lets callers detect whether a run used randomness.
 */
export function createSeededRandom(seed: number, onDraw?: () => void): () => number {
  let state = seed >>> 0;
  return () => {
    onDraw?.();
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}
