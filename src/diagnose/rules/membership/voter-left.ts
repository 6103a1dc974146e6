import { groupBy } from "../../../trace/view/group-by.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromLogs } from "../../facts/facts.ts";

export const voterLeftRule: Rule<"voter-left"> = {
  kind: "voter-left",
  summary: "An election failed because a voting server left while it was in progress.",
  severities: ["warning"],
  needs: ["server logs"],
  basis: "observed",
  check: ({ tallies }) =>
    groupBy(tallies.of("voter-left"), ({ sid }) => String(sid)).map((group) =>
      findingFromLogs("warning", [group[0].sid], group, { kind: "voter-left" }),
    ),
};
