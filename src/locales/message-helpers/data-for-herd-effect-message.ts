import type { Group } from "../../compare/protocol-difference-types.ts";

/**
 * Splits protocols by which znode their servers watch:
 * - `herd`: all servers watch the same znode.
 * - `line`: the servers form a queue, and each watches only the server ahead of it.
 *
 * @param groups the protocols, grouped by how many watches they trigger, with the fewest last
 */
export function groupByWatchPattern(groups: readonly Group<number>[]): readonly [herd: string[], line: string[]] {
  const names = (of: readonly Group<number>[]) => of.flatMap(({ protocols }) => protocols);
  return [names(groups.slice(0, -1)), names(groups.slice(-1))];
}
