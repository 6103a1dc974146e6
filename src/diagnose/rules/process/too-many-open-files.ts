import { groupBy, sidsOf } from "../../../trace/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { type Facts, findingFromLogs } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";

export const openFilesRule: Rule<"open-files"> = {
  kind: "open-files",
  summary: "A server cannot open any more files or connections.",
  severities: ["error"],
  needs: ["server logs"],
  basis: "observed",
  check: findOpenFileErrors,
};

function findOpenFileErrors({ tallies, machines }: Facts): FindingOf<"open-files">[] {
  // Under systemd, LimitNOFILE applies instead of the shell's ulimit.
  const limits = machines.units.flatMap(({ openFilesLimit }) => openFilesLimit ?? []);
  return groupBy(tallies.of("open-files"), ({ sid }) => String(sid)).map((group) => {
    const one = findingFromLogs("error", sidsOf(group), group, { kind: "open-files" });
    return { ...one, evidence: [...one.evidence.slice(0, 3), ...limits.slice(0, 1)] };
  });
}
