import { countLeading } from "../../../binary-search.ts";

interface HasLine {
  readonly line: number;
}

export function countBeforeLine(items: readonly HasLine[], line: number): number {
  return countLeading(items, (item) => item.line < line);
}

export function lastBeforeLine<Item extends HasLine>(
  items: readonly Item[] | undefined,
  line: number,
): Item | undefined {
  return items?.[countBeforeLine(items, line) - 1];
}
