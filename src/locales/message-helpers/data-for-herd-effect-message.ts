import type { Group } from "../../compare/protocol-difference-types.ts";

/**
 * Splits the compared protocols into two lists, by how their servers use ZooKeeper watches:
 * - `herd`: all servers watch the same znode.
 * - `line`: each server watches only the one ahead of it in a queue.
 *
 * @param groups the protocols, grouped by how many watches they trigger, with the fewest last
 */
export function groupByWatchPattern(groups: readonly Group<number>[]): readonly [herd: string[], line: string[]] {
  const names = (of: readonly Group<number>[]) => of.flatMap(({ protocols }) => protocols);
  return [names(groups.slice(0, -1)), names(groups.slice(-1))];
}
