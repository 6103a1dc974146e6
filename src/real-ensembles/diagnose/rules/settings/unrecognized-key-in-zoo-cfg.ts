import { findMisreadLines } from "../../analysis/misparsed-config-lines.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../facts/facts.ts";

export const misreadKeyRule: Rule<"misread-key"> = {
  kind: "misread-key",
  summary:
    "ZooKeeper does not recognize a key in zoo.cfg. The key is misspelled, or contains an invisible character such " +
    "as a byte order mark or unusual whitespace.",
  severities: ["error"],
  needs: ["zoo.cfg"],
  basis: "observed",
  tags: ["config-error", "config-line"],
  fileGroup: "values",
  check: (facts) => findingsOf("misread-key", findMisreadLines, facts),
};
