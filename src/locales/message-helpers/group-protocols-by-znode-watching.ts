import type { Group } from "../../compare/protocol-difference-types.ts";

/**
 * Splits protocols into two lists. In the first, all servers watch the same znode. In the second, each server watches
 * only the one before it.
 *
 * @param groups the protocols, grouped by how many watches they trigger, with the fewest last
 */
export function groupByWatchPattern(groups: readonly Group<number>[]): readonly [herd: string[], line: string[]] {
  const names = (of: readonly Group<number>[]) => of.flatMap(({ protocols }) => protocols);
  return [names(groups.slice(0, -1)), names(groups.slice(-1))];
}
