/** `Math.max(...list)` overflows the stack at about 120,000 items. An empty list gives -Infinity. */
export function maxOf(numbers: readonly number[]): number {
  return numbers.reduce((max, number) => Math.max(max, number), Number.NEGATIVE_INFINITY);
}

/** An empty list gives Infinity. */
export function minOf(numbers: readonly number[]): number {
  return numbers.reduce((min, number) => Math.min(min, number), Number.POSITIVE_INFINITY);
}
