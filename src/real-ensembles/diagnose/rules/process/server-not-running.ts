import { sortUnique } from "../../../../core/lists.ts";
import { underlyingErrorCauses } from "../../analysis/causes.ts";
import type { Rule } from "../../engine/rule.ts";
import { findingFromFiles } from "../../facts/facts.ts";
import { isHostServing, isOneHost, serversOnHost, unidentifiedHosts } from "../../facts/hosts.ts";

export const notRunningRule: Rule<"not-running"> = {
  kind: "not-running",
  summary: "A host's process list has no ZooKeeper server.",
  severities: ["error"],
  needs: ["host output"],
  basis: "observed",
  rank: "symptom",
  tags: ["seen-from-outside"],
  check(facts) {
    const { processes } = facts.machines;
    const absent = processes
      .filter(({ isRunning }) => !isRunning)
      .map((one) => ({ ...one, sids: serversOnHost(one.host, facts) }));
    const running = processes.length - absent.length;
    const isListed = facts.configs.some(({ servers }) => servers.size > 0) && !isOneHost(facts);
    const reported = absent.filter(({ host, sids }) => {
      if (isHostServing(host, sids, facts)) return false;
      return isListed && host !== undefined ? sids.length > 0 : !isUsualEnsembleSize(running);
    });
    if (reported.length === 0) return [];
    const sids = sortUnique(reported.flatMap((one) => one.sids));
    const evidence = reported.map((one) => one.evidence);
    return [findingFromFiles("error", sids, evidence, { kind: "not-running", hosts: unidentifiedHosts(reported) })];
  },
  causedBy: underlyingErrorCauses,
};

const isUsualEnsembleSize = (running: number) => running >= 3 && running % 2 === 1;
