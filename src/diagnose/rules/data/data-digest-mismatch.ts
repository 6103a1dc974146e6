import { groupBy, sidsOf } from "../../../trace/lists.ts";
import { isSameServer } from "../../analysis/causes.ts";
import type { Rule } from "../../engine/rule.ts";
import { type Facts, findingFromLogs } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";

export const digestRule: Rule<"digest"> = {
  kind: "digest",
  summary: "The digest of a server's data does not match the leader's.",
  severities: ["error"],
  needs: ["server logs"],
  basis: "observed",
  check: findDigestMismatches,
  causedBy: [
    {
      kind: "database",
      because: "Transactions are missing from the server's log.",
      when: (effect, cause) => isSameServer(effect, cause),
    },
  ],
};

function findDigestMismatches({ tallies }: Facts): FindingOf<"digest">[] {
  return groupBy(tallies.of("digest"), ({ sid }) => String(sid)).map((group) =>
    findingFromLogs("error", sidsOf(group), group, { kind: "digest" }),
  );
}
