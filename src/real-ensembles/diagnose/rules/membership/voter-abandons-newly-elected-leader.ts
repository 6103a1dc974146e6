import { groupBy } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromLogs } from "../../facts/facts.ts";

export const voterLeftRule: Rule<"voter-left"> = {
  kind: "voter-left",
  summary: "A newly elected leader stepped down, because servers that had voted for it started a new election.",
  severities: ["warning"],
  needs: ["server logs"],
  basis: "observed",
  tags: ["lasting"],
  check: ({ tallies }) =>
    groupBy(tallies.of("voter-left"), ({ sid }) => String(sid)).map((group) =>
      findingFromLogs("warning", [group[0].sid], group, { kind: "voter-left" }),
    ),
};
