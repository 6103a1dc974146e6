import type { Difference, Group } from "../../compare/difference-types.ts";

type Fate = Extract<Difference, { kind: "writes" }>["fates"][number]["is"];

/**
 * For `compare`: splits the protocols into groups by what happened to uncommitted writes, and a list of those that lost
 * committed writes. The report has one sentence for each.
 */
export function splitWriteOutcomes(groups: readonly Group<Fate>[]) {
  const uncommitted = groups.filter(
    (group): group is Group<Exclude<Fate, "committed-lost">> => group.is !== "committed-lost",
  );
  const committed = groups.flatMap(({ is, protocols }) => (is === "committed-lost" ? protocols : []));
  return { uncommitted, committed };
}
