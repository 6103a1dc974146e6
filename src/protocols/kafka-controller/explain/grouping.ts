import { groupBy } from "../../../trace/view/group-by.ts";
import type { Alike } from "./facts.ts";

const maxNames = 3;

/** Items in groups of those that have the same key, in the order in which the first of each comes. */
export function groupByKey<T>(items: readonly T[], keyOf: (item: T) => unknown): [T, ...T[]][] {
  return groupBy(items, (item) => JSON.stringify(keyOf(item)));
}

export function toPartitionGroup(names: readonly string[]): Alike {
  return { count: names.length, names: names.slice(0, maxNames) };
}

export function sumOf<T>(items: readonly T[], value: (item: T) => number): number {
  return items.reduce((sum, item) => sum + value(item), 0);
}
