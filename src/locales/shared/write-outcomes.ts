import type { Difference, Group } from "../../compare/difference-types.ts";

type Fate = Extract<Difference, { kind: "writes" }>["fates"][number]["is"];

/**
 * Separates the outcomes of uncommitted writes from the protocols that lost committed writes. Each gets its own
 * sentence.
 */
export function splitWriteOutcomes(groups: readonly Group<Fate>[]) {
  const uncommitted = groups.filter(
    (group): group is Group<Exclude<Fate, "committed-lost">> => group.is !== "committed-lost",
  );
  const committed = groups.flatMap(({ is, protocols }) => (is === "committed-lost" ? protocols : []));
  return { uncommitted, committed };
}
