import { groupBy } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromLogs } from "../../facts/facts.ts";

export const tooManyConnectionsRule: Rule<"too-many-connections"> = {
  kind: "too-many-connections",
  summary: "Clients at one address open more connections than `maxClientCnxns` allows.",
  severities: ["warning"],
  needs: ["server logs"],
  basis: "observed",
  check({ tallies }) {
    return groupBy(tallies.of("too-many-connections"), ({ args }) => String(args["limit"])).map((group) => {
      const sids = group.map(({ sid }) => sid);
      const clients = [...new Set(group.map(({ args }) => String(args["client"])))];
      return findingFromLogs("warning", sids, group, {
        kind: "too-many-connections",
        clients,
        limit: Number(group[0].args["limit"]),
      });
    });
  },
};
