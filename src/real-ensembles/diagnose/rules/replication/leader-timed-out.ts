import { leaderLossCauses } from "../../analysis/causes.ts";
import { findLeaderLosses } from "../../analysis/lost-leader.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../facts/facts.ts";
import { sidsAndLeader } from "../../model/finding.ts";

export const leaderSilentRule: Rule<"leader-silent"> = {
  kind: "leader-silent",
  summary: "Followers stopped hearing from their leader.",
  severities: ["warning"],
  needs: ["server logs"],
  basis: "observed",
  rank: "symptom",
  tags: ["symptom-only"],
  endsBy: ["closing-status"],
  check: (facts) => findingsOf("leader-silent", findLeaderLosses, facts),
  servers: { involved: sidsAndLeader },
  causedBy: leaderLossCauses,
};
