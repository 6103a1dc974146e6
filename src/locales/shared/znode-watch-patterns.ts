import type { Group } from "../../compare/difference-types.ts";

/**
 * Splits protocols by how they watch znodes. In `line`, the last group, each server watches its predecessor, so the
 * fewest watches fire. In `herd`, all servers watch the same znode.
 */
export function groupByWatchPattern(groups: readonly Group<number>[]): readonly [herd: string[], line: string[]] {
  const names = (of: readonly Group<number>[]) => of.flatMap(({ protocols }) => protocols);
  return [names(groups.slice(0, -1)), names(groups.slice(-1))];
}
