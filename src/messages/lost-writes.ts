import type { Difference, Group } from "../compare/protocol-difference-types.ts";

type Fate = Extract<Difference, { kind: "writes" }>["fates"][number]["is"];

/**
 * Splits protocols by what happened to their writes.
 *
 * @param groups the protocols, grouped by the outcome of their writes
 * @returns `committed`: the names of the protocols that lost a committed write; `uncommitted`: all other groups
 */
export function splitWriteOutcomes(groups: readonly Group<Fate>[]) {
  const uncommitted = groups.filter(
    (group): group is Group<Exclude<Fate, "committed-lost">> => group.is !== "committed-lost",
  );
  const committed = groups.flatMap(({ is, protocols }) => (is === "committed-lost" ? protocols : []));
  return { uncommitted, committed };
}
