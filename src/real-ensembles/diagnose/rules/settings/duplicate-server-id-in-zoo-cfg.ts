import { checkEachConfig } from "../../analysis/config-checks.ts";
import type { Rule } from "../../engine/rule.ts";
import type { ConfigFile } from "../../evidence/zoo-cfg.ts";
import { findingFromFiles } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";

export const idTwiceRule: Rule<"id-twice"> = {
  kind: "id-twice",
  summary: "Several server lines have the same id.",
  severities: ["error"],
  needs: ["zoo.cfg"],
  basis: "observed",
  tags: ["config-line"],
  fileGroup: "ensemble",
  check: (facts) => checkEachConfig(facts, findRepeatedIds),
};

function findRepeatedIds({ duplicateIds, servers }: ConfigFile, sids: readonly number[]): FindingOf<"id-twice">[] {
  return duplicateIds.map(({ id, evidence }) => {
    const detail = { kind: "id-twice", id, times: evidence.length, alone: servers.size === 1 } as const;
    const free = duplicateIds.length === 1 && evidence.length === 2 ? findFreeId([...servers.keys()]) : undefined;
    return findingFromFiles("error", sids, evidence, { ...detail, ...(free !== undefined && { free }) });
  });
}

/** Returns 2 for `[1, 3]`, 3 for `[1, 2]`, and undefined for `[1, 5]`. */
function findFreeId(ids: readonly number[]): number | undefined {
  const from = ids.includes(0) ? 0 : 1;
  const missing = Array.from({ length: ids.length + 1 }, (_, at) => from + at).filter((id) => !ids.includes(id));
  return missing.length === 1 ? missing[0] : undefined;
}
