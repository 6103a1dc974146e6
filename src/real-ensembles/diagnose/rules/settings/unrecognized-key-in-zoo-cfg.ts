import { findMisreadLines } from "../../analysis/misparsed-config-lines.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../facts/facts.ts";

export const misreadKeyRule: Rule<"misread-key"> = {
  kind: "misread-key",
  summary: "ZooKeeper does not recognize a key in zoo.cfg.",
  severities: ["error"],
  needs: ["zoo.cfg"],
  basis: "observed",
  tags: ["config-error", "config-line"],
  fileGroup: "values",
  check: (facts) => findingsOf("misread-key", findMisreadLines, facts),
};
