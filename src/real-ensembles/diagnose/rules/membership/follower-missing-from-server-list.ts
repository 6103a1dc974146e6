import { sharesServer } from "../../analysis/causes.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import { lastLogs } from "../../facts/logs.ts";
import { evidenceOf } from "../../model/occurrence.ts";

export const noVoteRule: Rule<"no-vote"> = {
  kind: "no-vote",
  summary: "A server follows a leader, but is not in the leader's server list, and so has no vote.",
  severities: ["warning", "note"],
  needs: ["server logs"],
  basis: "observed",
  tags: ["lasting"],
  check({ lists, logs }) {
    return lists.outsiders.flatMap(({ sid, version, record }) => {
      const leader = logs.find(({ state, roles }) => state === "LEADING" && roles.followers.connected.has(sid));
      if (!leader || version === null) return [];
      const isStatic = version === 0n;
      const observes = lastLogs(logs).some((log) => log.sid === sid && log.state === "OBSERVING");
      const detail = { kind: "no-vote", leader: leader.sid, isStatic, ...(observes && { observes }) } as const;
      return [findingFromLogs(isStatic ? "warning" : "note", [sid], [singleOccurrence(evidenceOf(record))], detail)];
    });
  },
  // The server still has no vote when the cause is long past.
  ignoresAsCause: (_finding, other) => other.past === true,
  causedBy: [
    { kind: "reconfig-refused", because: "The request to add the server was refused." },
    { anyOf: ["members-differ", "members-disagree"], because: "The server lists differ.", when: sharesServer },
  ],
};
