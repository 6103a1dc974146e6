/** Numbers in ascending order, each once. */
export function sortUnique(numbers: Iterable<number>): number[] {
  return [...new Set(numbers)].sort((a, b) => a - b);
}

/** Whose items these are, in sid order. */
export function sidsOf(items: Iterable<{ readonly sid: number }>): number[] {
  return sortUnique(Array.from(items, ({ sid }) => sid));
}
