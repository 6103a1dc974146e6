import { findMisreadLines } from "../../analysis/misparsed-config-lines.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../facts/facts.ts";

export const misreadValueRule: Rule<"misread-value"> = {
  kind: "misread-value",
  summary: "ZooKeeper does not read a value in zoo.cfg as it was meant.",
  severities: ["error", "warning"],
  needs: ["zoo.cfg"],
  basis: "observed",
  tags: ["config-error", "config-line"],
  endsBy: ["later-status"],
  fileGroup: "values",
  check: (facts) => findingsOf("misread-value", findMisreadLines, facts),
  perFileFields: ["key", "keys", "read"],
};
