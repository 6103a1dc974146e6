import { sortUnique } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromFiles } from "../../facts/facts.ts";
import { determineLeadership } from "../../facts/leadership.ts";

export const hastyUpdateRule: Rule<"hasty-update"> = {
  kind: "hasty-update",
  summary:
    "A rolling update stopped a server before the previously restarted server was back. `diagnose` reads this from " +
    "the output of `kubectl get pods -w`.",
  severities: ["error"],
  needs: ["containers"],
  basis: "observed",
  check(facts) {
    const last = facts.hastyUpdates.at(-1);
    const isLeaderless =
      facts.logs.some(({ looking }) => looking) || facts.answers.some(({ mode }) => mode === "not-serving");
    if (!last || !isLeaderless || determineLeadership(facts).isSeen) return [];
    const { started, ended, age } = last;
    const sids = sortUnique([started.sid, ended.sid].flatMap((sid) => sid ?? []));
    const evidence = facts.hastyUpdates.map((one) => one.evidence);
    return [
      findingFromFiles("error", sids, evidence, {
        kind: "hasty-update",
        started: started.name,
        ended: ended.name,
        age,
      }),
    ];
  },
  servers: { absent: ({ sids }) => sids },
};
