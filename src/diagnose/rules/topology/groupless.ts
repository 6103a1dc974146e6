import { checkEachConfig } from "../../analysis/configs.ts";
import type { Rule } from "../../engine/rule.ts";
import { type ConfigFile, membersOf } from "../../evidence/config/zoo-cfg.ts";
import { findingFromFiles } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding-helpers.ts";

export const grouplessRule: Rule<"groupless"> = {
  kind: "groupless",
  summary: "There are groups, and a voting server is in none of them.",
  severities: ["error"],
  needs: ["zoo.cfg"],
  basis: "observed",
  fileGroup: "ensemble",
  check: (facts) => checkEachConfig(facts, findServersWithoutGroup),
};

function findServersWithoutGroup(config: ConfigFile, sids: readonly number[]): FindingOf<"groupless">[] {
  if (config.groups.length === 0) return [];
  const ids = membersOf(config)
    .filter(({ role, group }) => role === "participant" && group === undefined)
    .map(({ sid }) => sid);
  const lines = ids.flatMap((id) => config.servers.get(id)?.evidence ?? []);
  return ids.length === 0 ? [] : [findingFromFiles("error", sids, lines, { kind: "groupless", ids })];
}
