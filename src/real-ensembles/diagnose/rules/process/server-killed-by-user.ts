import type { Rule } from "../../engine/rule.ts";
import { findingFromFiles } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";

export const killedByHandRule: Rule<"killed-by-hand"> = {
  kind: "killed-by-hand",
  summary: "Someone killed a server in the terminal session, for example to free its port, and did not start it again.",
  severities: ["error", "warning"],
  needs: ["host output"],
  basis: "observed",
  tags: ["process-down"],
  check(facts) {
    const severity = determineLeadership(facts).isSeen ? "warning" : "error";
    return facts.manualKills.map(({ sid, pid, port, evidence }) =>
      findingFromFiles(severity, sid === undefined ? [] : [sid], [evidence], { kind: "killed-by-hand", pid, port }),
    );
  },
};
