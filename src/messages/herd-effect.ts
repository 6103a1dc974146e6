import type { Group } from "../compare/differences.ts";

/**
 * Splits groups that are sorted by their number of watches. In the last, which has the fewest, each server watches only
 * its predecessor (`line`). In the others, all watch the same znode (`herd`).
 */
export function groupByWatchPattern(groups: readonly Group<number>[]): readonly [herd: string[], line: string[]] {
  const names = (of: readonly Group<number>[]) => of.flatMap(({ protocols }) => protocols);
  return [names(groups.slice(0, -1)), names(groups.slice(-1))];
}
