/**
 * Safe replacements for `Math.max(...list)` and `Math.min(...list)`, which overflow the stack at about 120,000 items.
 */

/** Returns the largest number, or -Infinity for an empty list. */
export function maxOf(numbers: readonly number[]): number {
  return numbers.reduce((max, number) => Math.max(max, number), Number.NEGATIVE_INFINITY);
}

/** Returns the smallest number, or Infinity for an empty list. */
export function minOf(numbers: readonly number[]): number {
  return numbers.reduce((min, number) => Math.min(min, number), Number.POSITIVE_INFINITY);
}
