import { groupBy } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromLogs } from "../../facts/facts.ts";

export const zxidRolloverRule: Rule<"zxid-rollover"> = {
  kind: "zxid-rollover",
  summary: "The leader used up the 32-bit transaction counter in the zxid. ZooKeeper then forces an election.",
  severities: ["warning"],
  needs: ["server logs"],
  basis: "observed",
  check: ({ tallies }) =>
    groupBy(tallies.of("zxid-rollover"), ({ sid }) => String(sid)).map((group) =>
      findingFromLogs("warning", [group[0].sid], group, { kind: "zxid-rollover" }),
    ),
};
