import type { Difference, Group } from "./differences.ts";

/**
 * Splits groups that are sorted by their number of watches. In the last, which has the fewest, each server watches only
 * its predecessor (`line`). In the others, all watch the same znode (`herd`).
 */
export function groupByWatchPattern(groups: readonly Group<number>[]): readonly [herd: string[], line: string[]] {
  const names = (of: readonly Group<number>[]) => of.flatMap(({ protocols }) => protocols);
  return [names(groups.slice(0, -1)), names(groups.slice(-1))];
}

type WriteOutcome = Extract<Difference, { kind: "writes" }>["fates"][number]["is"];

export function splitWriteOutcomes(groups: readonly Group<WriteOutcome>[]) {
  const uncommitted = groups.filter(
    (group): group is Group<Exclude<WriteOutcome, "committed-lost">> => group.is !== "committed-lost",
  );
  const committed = groups.flatMap(({ is, protocols }) => (is === "committed-lost" ? protocols : []));
  return { uncommitted, committed };
}
