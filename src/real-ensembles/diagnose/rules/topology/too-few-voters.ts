import { ensembleSizeCauses } from "../../analysis/causes.ts";
import { checkEachConfig, checkEnsembleSize } from "../../analysis/config-checks.ts";
import type { Rule } from "../../engine/rule.ts";
import { ofKind } from "../../model/finding.ts";

export const tinyEnsembleRule: Rule<"tiny-ensemble"> = {
  kind: "tiny-ensemble",
  summary: "The ensemble has fewer than three voting servers.",
  severities: ["warning"],
  needs: ["zoo.cfg"],
  basis: "observed",
  fileGroup: "ensemble",
  check: (facts) => ofKind("tiny-ensemble", checkEachConfig(facts, checkEnsembleSize)),
  causedBy: ensembleSizeCauses,
};
