import { groupBy } from "../../../trace/lists.ts";
import type { Alike } from "./explanation-types.ts";

const maxNames = 3;

/** Groups items whose keys are equal as JSON. The groups are in order of first appearance. */
export function groupByKey<T>(items: readonly T[], keyOf: (item: T) => unknown): [T, ...T[]][] {
  return groupBy(items, (item) => JSON.stringify(keyOf(item)));
}

export function toPartitionGroup(names: readonly string[]): Alike {
  return { count: names.length, names: names.slice(0, maxNames) };
}

export function sumOf<T>(items: readonly T[], value: (item: T) => number): number {
  return items.reduce((sum, item) => sum + value(item), 0);
}
