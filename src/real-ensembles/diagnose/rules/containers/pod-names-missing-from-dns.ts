import { checkStatefulSets } from "../../analysis/pod-names.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../facts/facts.ts";

export const podsUnnamedRule: Rule<"pods-unnamed"> = {
  kind: "pods-unnamed",
  summary:
    "Pods have no DNS names, because their Service selects other pods or is not headless, or because the server " +
    "lines name another Service.",
  severities: ["error"],
  needs: ["containers"],
  basis: "observed",
  check: (facts) => findingsOf("pods-unnamed", checkStatefulSets, facts),
};
