import { checkEachConfig, isReleaseBefore } from "../../analysis/config-checks.ts";
import type { Rule } from "../../engine/rule.ts";
import { type ConfigFile, membersOf } from "../../evidence/zoo-cfg.ts";
import { type Facts, findingFromFiles } from "../../facts/facts.ts";
import type { FindingOf } from "../../model/finding.ts";

export const grouplessRule: Rule<"groupless"> = {
  kind: "groupless",
  summary: "The configuration has `group.N` or `weight.N` lines, but a voting server belongs to no group.",
  severities: ["error"],
  needs: ["zoo.cfg"],
  basis: "observed",
  fileGroup: "ensemble",
  check: (facts) => checkEachConfig(facts, (config, sids) => findServersWithoutGroup(config, sids, facts)),
};

function findServersWithoutGroup(config: ConfigFile, sids: readonly number[], facts: Facts): FindingOf<"groupless">[] {
  const { groups, weights, settings, isPartial } = config;
  if (groups.length + weights.size === 0 || settings.has("oraclePath") || isPartial) return [];
  // Before 3.5, ZooKeeper ignores `weight.N` lines if there are no `group.N` lines.
  if (groups.length === 0 && isReleaseBefore("3.5", config, facts)) return [];
  const ids = membersOf(config)
    .filter(({ role, group }) => role === "participant" && group === undefined)
    .map(({ sid }) => sid);
  const lines = ids.flatMap((id) => config.servers.get(id)?.evidence ?? []);
  if (ids.length === 0) return [];
  if (groups.length > 0) return [findingFromFiles("error", sids, lines, { kind: "groupless", ids })];
  const weightLines = config.lines.filter(({ key }) => key.startsWith("weight.")).map(({ evidence }) => evidence);
  return [findingFromFiles("error", sids, weightLines, { kind: "groupless", ids, weightsOnly: true })];
}
