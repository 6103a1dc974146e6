import { groupBy, sidsOf } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import type { FailureCount } from "../../evidence/server-log/failure-counts.ts";
import { findingFromLogs } from "../../facts/facts.ts";
import { reconfigRefusals } from "../../model/finding-types/membership.ts";

export const reconfigRefusedRule: Rule<"reconfig-refused"> = {
  kind: "reconfig-refused",
  summary: "A server refused a `reconfig` request.",
  severities: ["error", "warning"],
  needs: ["server logs"],
  basis: "observed",
  check({ tallies, kills, states }) {
    const whyOf = ({ args }: FailureCount) => reconfigRefusals.find((why) => args[why]) ?? "quorum";
    return groupBy(tallies.of("reconfig-refused"), whyOf).map((group) => {
      const waiting = states.sids.filter((sid) => states.finalState(sid) === "looking");
      const joins = sidsOf(group).some((sid) => kills.some((one) => one.by === "itself" && one.sid === sid));
      const detail = { kind: "reconfig-refused", why: whyOf(group[0]), ...(joins && { joins, waiting }) } as const;
      return findingFromLogs(joins ? "error" : "warning", sidsOf(group), group, detail);
    });
  },
  // A refusal for lack of a quorum is probably the result of another problem.
  rank: ({ why }) => (why === "quorum" ? "server" : "host"),
  // The refusal may be why a server is not in the member list.
  sortsAsError: (all) => all.some(({ kind }) => kind === "not-in-list" || kind === "members-disagree"),
};
