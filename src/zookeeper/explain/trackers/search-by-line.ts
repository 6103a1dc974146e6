/** Something that stands on a line of the trace. */
interface OrderedFact {
  readonly line: number;
}

/** How many of these, which are in the order of their lines, stand before a line. */
export function countBeforeLine(items: readonly OrderedFact[], line: number): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((items[middle]?.line ?? line) < line) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The last of these before a line. */
export function lastBeforeLine<Item extends OrderedFact>(
  items: readonly Item[] | undefined,
  line: number,
): Item | undefined {
  return items?.[countBeforeLine(items, line) - 1];
}
