import { groupBy, sidsOf } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromLogs } from "../../facts/facts.ts";

export const otherEpochRule: Rule<"other-epoch"> = {
  kind: "other-epoch",
  summary: "A follower sends its leader an acknowledgement for the wrong epoch.",
  severities: ["error", "note"],
  needs: ["server logs"],
  basis: "observed",
  endsBy: ["service"],
  check: ({ tallies }) =>
    groupBy(tallies.of("other-epoch"), ({ args }) => String(args["from"])).map((group) =>
      findingFromLogs("error", sidsOf(group), group, { kind: "other-epoch", from: Number(group[0].args["from"]) }),
    ),
  servers: { recovered: ({ sids, from }) => [...sids, from] },
  // A follower that saves the leader's transactions too late acknowledges one of them first (ZOOKEEPER-4685).
  enrich: (finding) => (finding.count === 1 ? { ...finding, severity: "note" } : finding),
};
