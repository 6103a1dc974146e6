import type { Difference, Group } from "../compare/differences.ts";

type Fate = Extract<Difference, { kind: "writes" }>["fates"][number]["is"];

export function splitWriteOutcomes(groups: readonly Group<Fate>[]) {
  const uncommitted = groups.filter(
    (group): group is Group<Exclude<Fate, "committed-lost">> => group.is !== "committed-lost",
  );
  const committed = groups.flatMap(({ is, protocols }) => (is === "committed-lost" ? protocols : []));
  return { uncommitted, committed };
}
