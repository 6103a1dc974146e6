import type { Group } from "../compare/protocol-difference-types.ts";

/**
 * Splits protocols by whether they have a herd effect, where one change in ZooKeeper wakes up many servers. Returns two
 * lists of protocol names:
 * - `herd`: all servers watch the same znode.
 * - `line`: the servers form a queue, and each watches only its predecessor's znode.
 *
 * @param groups the protocols, grouped by the number of watches that they trigger. The last group has the fewest, and
 *   becomes `line`.
 */
export function groupByWatchPattern(groups: readonly Group<number>[]): readonly [herd: string[], line: string[]] {
  const names = (of: readonly Group<number>[]) => of.flatMap(({ protocols }) => protocols);
  return [names(groups.slice(0, -1)), names(groups.slice(-1))];
}
