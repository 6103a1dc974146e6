import { findNonOverlappingLogs } from "../../analysis/log-periods.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromLogs, singleOccurrence } from "../../facts/facts.ts";

export const otherTimesRule: Rule<"other-times"> = {
  kind: "other-times",
  summary: "Some of the logs cover periods of time that do not overlap.",
  severities: ["note"],
  needs: ["server logs"],
  basis: "observed",
  check(facts) {
    const apart = findNonOverlappingLogs(facts).sort((a, b) => (a.first.ms ?? 0) - (b.first.ms ?? 0));
    if (apart.length === 0) return [];
    const spans = apart.map(({ sid, first, last }) => ({ sid, from: first.at ?? "", to: last.at ?? "" }));
    const seen = apart.map(({ first }) => singleOccurrence(first));
    const sids = apart.map(({ sid }) => sid);
    return [findingFromLogs("note", sids, seen, { kind: "other-times", spans })];
  },
};
