// A transaction log gains a range with each epoch, so code that runs for every step finds its range with this search.

/** Counts the items at the start of a list that pass `test`. No later item may pass once one has failed. */
export function countLeading<T>(items: readonly T[], test: (item: T) => boolean): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (test(items[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low;
}
