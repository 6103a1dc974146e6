import { underlyingErrorCauses } from "../../analysis/causes.ts";
import { checkListeningPorts } from "../../analysis/closed-ports.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../facts/facts.ts";

export const notListeningRule: Rule<"not-listening"> = {
  kind: "not-listening",
  summary: "Nothing listens on a host's client port or election port.",
  severities: ["error"],
  needs: ["host output"],
  basis: "observed",
  rank: "symptom",
  tags: ["seen-from-outside"],
  check: (facts) => findingsOf("not-listening", checkListeningPorts, facts),
  causedBy: underlyingErrorCauses,
};
