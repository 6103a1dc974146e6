import { isSameServer } from "../../analysis/causes.ts";
import { checkMyids } from "../../analysis/startup-failures.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";
import { isKnownSid } from "../../model/member.ts";

export const myidMissingRule: Rule<"myid-missing"> = {
  kind: "myid-missing",
  summary: "The myid file is missing.",
  severities: ["error"],
  needs: ["server logs", "myid"],
  basis: "observed",
  tags: ["process-down", "ensemble-wide", "startup-complaint"],
  recovery: ["restarted", "later-status", "closing-status"],
  check: (facts) => findingsOf("myid-missing", checkMyids, facts),
  isSameFault: () => true,
  causedBy: [
    {
      kind: "disk-failed",
      because: "The file could not be written, or was deleted with the data.",
      when: (effect, cause) => isSameServer(effect, cause) || wasDeletedWithTmp(effect, cause),
    },
    {
      anyOf: ["misread-value", "misread-key"],
      because: "The server looks for the file in a misread `dataDir`.",
      when: (_effect, cause) => "keys" in cause && cause.keys.includes("dataDir"),
    },
  ],
};

function wasDeletedWithTmp(one: FindingOf<"myid-missing">, other: FindingOf<"disk-failed">): boolean {
  return one.swept === true && !one.sids.some(isKnownSid) && other.problem === "gone" && other.reason.includes("/tmp/");
}
