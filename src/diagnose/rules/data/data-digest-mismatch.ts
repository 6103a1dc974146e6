import { groupBy, sidsOf } from "../../../trace/lists.ts";
import { isSameServer } from "../../analysis/causes.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromLogs } from "../../facts/facts.ts";

export const digestRule: Rule<"digest"> = {
  kind: "digest",
  summary: "The digest of a server's data does not match the leader's.",
  severities: ["error"],
  needs: ["server logs"],
  basis: "observed",
  check({ tallies }) {
    return groupBy(tallies.of("digest"), ({ sid }) => String(sid)).map((group) =>
      findingFromLogs("error", sidsOf(group), group, { kind: "digest" }),
    );
  },
  causedBy: [
    {
      kind: "database",
      because: "Transactions are missing from the server's log.",
      when: isSameServer,
    },
  ],
};
