import { checkStatefulSets } from "../../analysis/pod-dns-name-mismatches.ts";
import type { Rule } from "../../engine/rule-interface.ts";
import { findingsOf } from "../../facts/cache-results-shared-by-rules.ts";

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
