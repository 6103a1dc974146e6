import { groupBy, sidsOf } from "../../../trace/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromLogs } from "../../facts/facts.ts";

export const otherEpochRule: Rule<"other-epoch"> = {
  kind: "other-epoch",
  summary: "A follower acknowledges a different epoch than its leader's.",
  severities: ["error"],
  needs: ["server logs"],
  basis: "observed",
  check: ({ tallies }) =>
    groupBy(tallies.of("other-epoch"), ({ args }) => String(args["from"])).map((group) =>
      findingFromLogs("error", sidsOf(group), group, { kind: "other-epoch", from: Number(group[0].args["from"]) }),
    ),
  servers: { recovered: ({ sids, from }) => [...sids, from] },
};
