export function sortUnique(numbers: Iterable<number>): number[] {
  return [...new Set(numbers)].sort((a, b) => a - b);
}

export function sidsOf(items: Iterable<{ readonly sid: number }>): number[] {
  return sortUnique(Array.from(items, ({ sid }) => sid));
}
