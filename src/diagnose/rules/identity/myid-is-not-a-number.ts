import { checkMyids } from "../../analysis/startup-failures.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../facts/facts.ts";

export const myidNotNumberRule: Rule<"myid-not-number"> = {
  kind: "myid-not-number",
  summary: "The myid file does not contain a number.",
  severities: ["error"],
  needs: ["server logs", "myid", "containers"],
  basis: "observed",
  tags: ["process-down"],
  recovery: ["restarted", "later-status", "closing-status"],
  check: (facts) => findingsOf("myid-not-number", checkMyids, facts),
  isSameFault: (logged, inFile) => withoutNumber(logged.found) === withoutNumber(inFile.found),
};

/** Makes the pods of one StatefulSet compare as equal. */
function withoutNumber(found: string): string {
  return found.trim().replace(/(?<=\D)\d+$/, "");
}
