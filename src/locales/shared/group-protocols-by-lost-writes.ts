import type { Difference, Group } from "../../compare/difference-types.ts";

type Fate = Extract<Difference, { kind: "writes" }>["fates"][number]["is"];

/**
 * Splits the compared protocols by what happened to a write. `committed` lists the protocols that lost a committed
 * write. `uncommitted` groups the other protocols by what happened to an uncommitted write.
 */
export function splitWriteOutcomes(groups: readonly Group<Fate>[]) {
  const uncommitted = groups.filter(
    (group): group is Group<Exclude<Fate, "committed-lost">> => group.is !== "committed-lost",
  );
  const committed = groups.flatMap(({ is, protocols }) => (is === "committed-lost" ? protocols : []));
  return { uncommitted, committed };
}
