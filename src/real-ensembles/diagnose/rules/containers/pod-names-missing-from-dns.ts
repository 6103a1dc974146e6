import { checkStatefulSets } from "../../analysis/pod-names.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../facts/facts.ts";

export const podsUnnamedRule: Rule<"pods-unnamed"> = {
  kind: "pods-unnamed",
  summary: "The pod names in the server lines do not exist in DNS.",
  severities: ["error", "warning"],
  needs: ["containers"],
  basis: "observed",
  check: (facts) => findingsOf("pods-unnamed", checkStatefulSets, facts),
};
