import { leaderLossCauses } from "../../analysis/common-causes-of-findings.ts";
import { findLeaderLosses } from "../../analysis/leader-losses.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../ensemble-state/analysis-cache.ts";
import { sidsAndLeader } from "../../model/finding-helpers.ts";

export const leaderSilentRule: Rule<"leader-silent"> = {
  kind: "leader-silent",
  summary: "Followers stopped hearing from their leader.",
  severities: ["warning"],
  needs: ["server logs"],
  basis: "observed",
  rank: "symptom",
  tags: ["symptom-only"],
  recovery: ["closing-status"],
  check: (facts) => findingsOf("leader-silent", findLeaderLosses, facts),
  servers: { involved: sidsAndLeader },
  causedBy: leaderLossCauses,
};
