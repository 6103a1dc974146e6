export function sortUnique(numbers: Iterable<number>): number[] {
  return [...new Set(numbers)].sort((a, b) => a - b);
}

/** Returns the distinct sids of the items, in ascending order. */
export function sidsOf(items: Iterable<{ readonly sid: number }>): number[] {
  return sortUnique(Array.from(items, ({ sid }) => sid));
}
