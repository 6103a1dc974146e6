import { groupBy, sidsOf } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromLogs } from "../../facts/facts.ts";
import { exceptionMessageOf } from "../../parse/java-errors.ts";

export const aheadOfLeaderRule: Rule<"ahead-of-leader"> = {
  kind: "ahead-of-leader",
  summary: "A follower has a newer epoch than its leader, or a newer version of the server list.",
  severities: ["error"],
  needs: ["server logs"],
  basis: "observed",
  endsBy: ["service"],
  check({ tallies }) {
    const ahead = tallies
      .of("learner-broken", "peer-exception")
      .filter(({ cause }) => /ahead of the leader/.test(cause));
    const isAboutMembers = (cause: string) => cause.includes("later activated configuration");
    return groupBy(ahead, ({ sid, cause }) => `${sid} ${isAboutMembers(cause)}`).map((group) =>
      findingFromLogs("error", [group[0].sid], group, {
        kind: "ahead-of-leader",
        reason: exceptionMessageOf(group[0].cause),
        ...(isAboutMembers(group[0].cause) && { membership: true }),
      }),
    );
  },
  // The leader does not log which follower is ahead, so all running servers must have recovered.
  servers: { recovered: (_, facts) => sidsOf(facts.logs).filter((sid) => !facts.states.isOut(sid)) },
};
