import { sharesServer } from "../../analysis/causes.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import { evidenceOf } from "../../model/occurrence.ts";

export const observerCountedRule: Rule<"observer-counted"> = {
  kind: "observer-counted",
  summary: "A leader counts an observer as a voting member.",
  severities: ["error"],
  needs: ["server logs"],
  basis: "observed",
  check({ lists, logs }) {
    return lists.voters.flatMap(({ sid, leader, record }) => {
      const isLed = logs.some(
        (log) => log.sid === leader && log.state === "LEADING" && log.roles.followers.connected.has(sid),
      );
      const observes = logs.some((log) => log.sid === sid && log.state === "OBSERVING");
      return isLed && observes
        ? [
            findingFromLogs("error", [sid], [singleOccurrence(evidenceOf(record))], {
              kind: "observer-counted",
              leader,
            }),
          ]
        : [];
    });
  },
  causedBy: [
    { kind: "members-differ", because: "The configurations give the server different roles.", when: sharesServer },
  ],
};
