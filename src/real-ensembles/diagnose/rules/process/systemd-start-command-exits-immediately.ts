import { groupBy } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromFiles } from "../../facts/facts.ts";

export const unitReturnsRule: Rule<"unit-returns"> = {
  kind: "unit-returns",
  summary:
    "systemd or Supervisor runs `zkServer.sh start`. That command puts the server in the background and exits at " +
    "once, so systemd or Supervisor concludes that the server has stopped.",
  severities: ["error"],
  needs: ["host output"],
  basis: "observed",
  check({ machines, answers }) {
    if (answers.some(({ mode }) => mode === "leader" || mode === "follower")) return [];
    const wrong = machines.units.filter(({ exitsImmediately }) => exitsImmediately);
    return groupBy(wrong, ({ by }) => by).map((group) => {
      const evidence = group.map((one) => one.evidence);
      return findingFromFiles("error", [], evidence, { kind: "unit-returns", by: group[0].by });
    });
  },
};
