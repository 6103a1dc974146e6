import type { Rule } from "../../engine/rule.ts";
import { findingFromFiles } from "../../facts/facts.ts";

export const notStartedRule: Rule<"not-started"> = {
  kind: "not-started",
  summary: "A start command did not start a server.",
  severities: ["error"],
  needs: ["host output"],
  basis: "observed",
  // The user has usually corrected the earlier failures.
  check(facts) {
    return facts.failedStarts
      .slice(-1)
      .map(({ evidence, ...detail }) => findingFromFiles("error", [], [evidence], { kind: "not-started", ...detail }));
  },
};
