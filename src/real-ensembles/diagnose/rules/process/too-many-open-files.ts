import { groupBy, sidsOf } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromLogs } from "../../facts/facts.ts";

export const openFilesRule: Rule<"open-files"> = {
  kind: "open-files",
  summary: "A server has reached its limit of open files, so it cannot open any more files or connections.",
  severities: ["error", "warning"],
  needs: ["server logs"],
  basis: "observed",
  endsBy: ["restart"],
  onceOver: () => "warning",
  check({ tallies, machines }) {
    // Under systemd, LimitNOFILE applies instead of the shell's ulimit.
    const limits = machines.units.flatMap(({ openFilesLimit }) => openFilesLimit ?? []);
    return groupBy(tallies.of("open-files"), ({ sid }) => String(sid)).map((group) => {
      const one = findingFromLogs("error", sidsOf(group), group, { kind: "open-files" });
      return { ...one, evidence: [...one.evidence.slice(0, 3), ...limits.slice(0, 1)] };
    });
  },
};
