import { selectRemarks } from "../../../data-directories/data-files/startup.ts";
import { citeFile, listDirectories } from "../../analysis/data-directories.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromFiles } from "../../facts/facts.ts";

export const dataCaveatRule: Rule<"data-caveat"> = {
  kind: "data-caveat",
  summary:
    "A server can load its data, but with a limitation. The server skips a snapshot or part of a transaction log, " +
    "has no transaction log, or needs a certain version or setting.",
  severities: ["warning", "note"],
  needs: ["data files"],
  basis: "observed",
  check: (facts) =>
    listDirectories(facts).flatMap(({ startup, sids }) =>
      selectRemarks(startup).flatMap(({ kind: caveat, file }) => {
        // An incomplete last record is normal after a crash, and `data-hole` reports a gap.
        if (caveat === "cut-log" || caveat === "gap") return [];
        const severity = caveat === "unread-records" ? "warning" : "note";
        return findingFromFiles(severity, sids, [citeFile(file, facts)], { kind: "data-caveat", caveat });
      }),
    ),
};
