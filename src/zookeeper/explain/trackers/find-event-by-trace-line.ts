interface HasLine {
  readonly line: number;
}

/** Counts the items whose line number is below `line`. The items must be sorted by line number. */
export function countBeforeLine(items: readonly HasLine[], line: number): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((items[middle]?.line ?? line) < line) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Returns the last item whose line number is below `line`. The items must be sorted by line number. */
export function lastBeforeLine<Item extends HasLine>(
  items: readonly Item[] | undefined,
  line: number,
): Item | undefined {
  return items?.[countBeforeLine(items, line) - 1];
}
