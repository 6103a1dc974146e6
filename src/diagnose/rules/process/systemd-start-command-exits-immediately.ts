import { groupBy } from "../../../trace/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";

export const unitReturnsRule: Rule<"unit-returns"> = {
  kind: "unit-returns",
  summary:
    "systemd or Supervisor runs `zkServer.sh start`, which returns at once, and then treats the server as ended.",
  severities: ["error"],
  needs: ["host output"],
  basis: "observed",
  check: findReturningUnits,
};

function findReturningUnits({ machines, answers }: Facts): FindingOf<"unit-returns">[] {
  if (answers.some(({ mode }) => mode === "leader" || mode === "follower")) return [];
  const wrong = machines.units.filter(({ exitsImmediately }) => exitsImmediately);
  return groupBy(wrong, ({ by }) => by).map((group) => {
    const evidence = group.map((one) => one.evidence);
    return findingFromFiles("error", [], evidence, { kind: "unit-returns", by: group[0].by });
  });
}
