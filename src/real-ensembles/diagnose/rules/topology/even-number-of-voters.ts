import { ensembleSizeCauses } from "../../analysis/causes.ts";
import { checkEachConfig, checkEnsembleSize } from "../../analysis/config-checks.ts";
import type { Rule } from "../../engine/rule.ts";
import { ofKind } from "../../model/finding.ts";

export const evenEnsembleRule: Rule<"even-ensemble"> = {
  kind: "even-ensemble",
  summary:
    "The ensemble has an even number of voting servers. With one server fewer, the ensemble would tolerate just as " +
    "many failures.",
  severities: ["warning"],
  needs: ["zoo.cfg"],
  basis: "observed",
  fileGroup: "ensemble",
  check: (facts) => ofKind("even-ensemble", checkEachConfig(facts, checkEnsembleSize)),
  causedBy: ensembleSizeCauses,
};
