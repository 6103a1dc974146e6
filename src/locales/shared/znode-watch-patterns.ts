import type { Group } from "../../compare/difference-types.ts";

/**
 * Splits protocols by how they watch znodes, and returns `[herd, line]`. In a herd, all servers watch the same znode.
 * In a line, each server watches only its predecessor. The last of `groups` fires the fewest watches, and is the line.
 */
export function groupByWatchPattern(groups: readonly Group<number>[]): readonly [herd: string[], line: string[]] {
  const names = (of: readonly Group<number>[]) => of.flatMap(({ protocols }) => protocols);
  return [names(groups.slice(0, -1)), names(groups.slice(-1))];
}
