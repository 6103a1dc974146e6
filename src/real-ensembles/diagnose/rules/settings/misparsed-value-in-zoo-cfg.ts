import { findMisreadLines } from "../../analysis/misparsed-config-lines.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../facts/facts.ts";

export const misreadValueRule: Rule<"misread-value"> = {
  kind: "misread-value",
  summary:
    "Java reads a value differently than a person does, because of a trailing comment, quotes, a unit or whitespace.",
  severities: ["error", "warning"],
  needs: ["zoo.cfg"],
  basis: "observed",
  tags: ["config-error", "config-line"],
  endsBy: ["later-status"],
  fileGroup: "values",
  check: (facts) => findingsOf("misread-value", findMisreadLines, facts),
  perFileFields: ["key", "keys", "read"],
};
