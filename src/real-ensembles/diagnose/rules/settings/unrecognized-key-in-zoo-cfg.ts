import { findMisreadLines } from "../../analysis/misparsed-config-lines.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../facts/facts.ts";

export const misreadKeyRule: Rule<"misread-key"> = {
  kind: "misread-key",
  summary:
    "Java reads a key differently than a person does, because of a byte-order mark, unusual whitespace or its " +
    "spelling.",
  severities: ["error"],
  needs: ["zoo.cfg"],
  basis: "observed",
  tags: ["config-error", "config-line"],
  fileGroup: "values",
  check: (facts) => findingsOf("misread-key", findMisreadLines, facts),
};
