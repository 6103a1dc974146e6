import type { Rule } from "../../engine/rule.ts";
import { findingFromLogs, singleOccurrence } from "../../facts/facts.ts";

export const logCopyRule: Rule<"log-copy"> = {
  kind: "log-copy",
  summary: "A log repeats another one, and is skipped.",
  severities: ["note"],
  needs: ["server logs"],
  basis: "observed",
  check({ copies }) {
    if (copies.length === 0) return [];
    const sids = copies.map(({ copy }) => copy.sid);
    const seen = copies.map(({ copy }) => singleOccurrence(copy.first));
    const files = copies.map(({ copy, of }) => ({ file: copy.first.file, of: of.first.file }));
    return [findingFromLogs("note", sids, seen, { kind: "log-copy", files })];
  },
};
