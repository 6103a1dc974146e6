import type { Rule } from "../../engine/rule.ts";
import { findingFromFiles } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";

export const lineEndsRule: Rule<"line-ends"> = {
  kind: "line-ends",
  summary:
    "A configuration file has Windows line endings (CRLF). `zkServer.sh` treats the carriage return as part of each " +
    "value.",
  severities: ["warning", "note"],
  needs: ["zoo.cfg", "host output"],
  basis: "observed",
  check(facts) {
    const { configs, strayFolders, isFromWindows } = facts;
    // If the logs have CRLF too, copying the files through Windows probably added it.
    const lines = isFromWindows ? [] : configs.flatMap(({ crlfLine }) => crlfLine ?? []);
    const evidence = [...strayFolders, ...lines];
    if (evidence.length === 0) return [];
    const severity = strayFolders.length === 0 && determineLeadership(facts).isSeen ? "note" : "warning";
    return [findingFromFiles(severity, [], evidence, { kind: "line-ends" })];
  },
};
