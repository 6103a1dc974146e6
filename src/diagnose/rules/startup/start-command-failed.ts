import type { Rule } from "../../engine/rule.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";

export const notStartedRule: Rule<"not-started"> = {
  kind: "not-started",
  summary: "A start command started nothing: the script printed its usage, or Windows could not run the program.",
  severities: ["error"],
  needs: ["host output"],
  basis: "observed",
  check: findFailedStartCommand,
};

/** The user has usually corrected the earlier failures. */
function findFailedStartCommand(facts: Facts): FindingOf<"not-started">[] {
  return facts.failedStarts
    .slice(-1)
    .map(({ evidence, ...detail }) => findingFromFiles("error", [], [evidence], { kind: "not-started", ...detail }));
}
