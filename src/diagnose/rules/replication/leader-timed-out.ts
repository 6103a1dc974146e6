import { findLeaderLosses } from "../../analysis/lost-contact-with-leader.ts";
import { leaderLossCauses } from "../../analysis/root-causes-shared-by-rules.ts";
import type { Rule } from "../../engine/rule-interface.ts";
import { findingsOf } from "../../facts/cache-results-shared-by-rules.ts";
import { sidsAndLeader } from "../../model/read-finding-fields.ts";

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
