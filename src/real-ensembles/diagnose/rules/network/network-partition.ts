import { findLeaderLosses } from "../../analysis/lost-leader.ts";
import { findSilentPeers } from "../../analysis/silent-peers.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingsOf } from "../../facts/facts.ts";

export const partitionRule: Rule<"partition"> = {
  kind: "partition",
  summary: "The network split the servers into two groups that cannot reach each other.",
  severities: ["error", "warning"],
  needs: ["server logs"],
  basis: "inferred",
  needsWholeLog: true,
  rank: "symptom",
  endsBy: ["service"],
  check: (facts) => [
    ...findingsOf("partition", findSilentPeers, facts),
    ...findingsOf("partition", findLeaderLosses, facts),
  ],
  causedBy: [
    {
      kind: "partition",
      because: "The leader's log shows the same partition.",
      when: (effect, cause) => effect.leader === null && cause.leader !== null,
    },
  ],
};
