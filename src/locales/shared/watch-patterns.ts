import type { Group } from "../../compare/difference.ts";

/** Of those that watch: where all watch one znode, and, with the fewest watches, where each watches the one before it. */
export function groupByWatchPattern(groups: readonly Group<number>[]): readonly [herd: string[], line: string[]] {
  const names = (of: readonly Group<number>[]) => of.flatMap(({ protocols }) => protocols);
  return [names(groups.slice(0, -1)), names(groups.slice(-1))];
}
