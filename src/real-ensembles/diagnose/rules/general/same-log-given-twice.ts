import type { Rule } from "../../engine/rule.ts";
import { findingFromLogs, singleOccurrence } from "../../facts/facts.ts";
import { evidenceOf } from "../../model/occurrence.ts";

export const logCopyRule: Rule<"log-copy"> = {
  kind: "log-copy",
  summary: "One log in the input is a copy of another log, or of a part of it. `diagnose` skips the copy.",
  severities: ["note"],
  needs: ["server logs"],
  basis: "observed",
  check({ servers: { copies } }) {
    if (copies.length === 0) return [];
    const sids = copies.map(({ copy }) => copy.sid);
    const seen = copies.map(({ copy }) => singleOccurrence(evidenceOf(copy)));
    const files = copies.map(({ copy, of }) => ({ file: copy.file, of: of.file }));
    return [findingFromLogs("note", sids, seen, { kind: "log-copy", files })];
  },
};
