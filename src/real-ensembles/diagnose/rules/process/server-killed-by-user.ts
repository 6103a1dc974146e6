import type { Rule } from "../../engine/rule.ts";
import { findingFromFiles } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";

export const killedByHandRule: Rule<"killed-by-hand"> = {
  kind: "killed-by-hand",
  summary:
    "A pasted terminal session shows that someone killed a server, for example to free a port, and did not start the " +
    "server again.",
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
