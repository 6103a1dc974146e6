import { findMisreadLines } from "../../analysis/misparsed-config-lines.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../facts/facts.ts";

export const misplacedLineRule: Rule<"misplaced-line"> = {
  kind: "misplaced-line",
  summary: "A line is in zoo.cfg, but belongs in the dynamic configuration file.",
  severities: ["error"],
  needs: ["zoo.cfg"],
  basis: "observed",
  tags: ["config-error", "config-line"],
  fileGroup: "values",
  check: (facts) => findingsOf("misplaced-line", findMisreadLines, facts),
  perFileFields: ["key", "keys"],
};
