import { groupBy, sortUnique } from "../../../../core/lists.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromFiles } from "../../facts/facts.ts";
import { isHostServing, serversOnHost, unidentifiedHosts } from "../../facts/hosts.ts";

export const diskFullRule: Rule<"disk-full"> = {
  kind: "disk-full",
  summary: "The output of `df` shows a full disk.",
  severities: ["error", "warning"],
  needs: ["host output"],
  basis: "observed",
  rank: "host",
  check(facts) {
    const full = facts.machines.disks.map((one) => {
      const sids = serversOnHost(one.host, facts);
      return { ...one, sids, isServing: isHostServing(one.host, sids, facts) };
    });
    return groupBy(full, ({ isServing }) => String(isServing)).map((group) => {
      const sids = sortUnique(group.flatMap((one) => one.sids));
      const evidence = group.map((one) => one.evidence);
      const mounts = [...new Set(group.map(({ mount }) => mount))];
      const detail = { kind: "disk-full", hosts: unidentifiedHosts(group), mounts } as const;
      return findingFromFiles(group[0].isServing ? "warning" : "error", sids, evidence, detail);
    });
  },
  causedBy: [
    {
      kind: "disk-failed",
      because: "The server's own log reports the full disk.",
      when: (_effect, cause) => cause.full,
    },
  ],
};
