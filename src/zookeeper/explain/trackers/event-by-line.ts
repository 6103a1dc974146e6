import { countLeading } from "../../../binary-search.ts";

interface HasLine {
  readonly line: number;
}

/** Counts the items whose line number is below `line`. The items must be sorted by line number. */
export function countBeforeLine(items: readonly HasLine[], line: number): number {
  return countLeading(items, (item) => item.line < line);
}

/** Returns the last item whose line number is below `line`. The items must be sorted by line number. */
export function lastBeforeLine<Item extends HasLine>(
  items: readonly Item[] | undefined,
  line: number,
): Item | undefined {
  return items?.[countBeforeLine(items, line) - 1];
}
