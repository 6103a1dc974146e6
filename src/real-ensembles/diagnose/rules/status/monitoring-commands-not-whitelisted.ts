import { checkEachConfig } from "../../analysis/config-checks.ts";
import type { Rule } from "../../engine/rule.ts";
import type { ConfigFile } from "../../evidence/zoo-cfg.ts";
import { findingFromFiles } from "../../facts/facts.ts";
import { type FindingOf, includesAny } from "../../model/finding.ts";

export const commandsClosedRule: Rule<"commands-closed"> = {
  kind: "commands-closed",
  summary:
    "`4lw.commands.whitelist` is set, but lists neither `mntr` nor `srvr`. So the server refuses `mntr`. It still answers `srvr`, which ZooKeeper always allows.",
  severities: ["note"],
  needs: ["zoo.cfg"],
  basis: "observed",
  fileGroup: "ensemble",
  check: (facts) => checkEachConfig(facts, checkWhitelist),
};

function checkWhitelist({ settings }: ConfigFile, sids: readonly number[]): FindingOf<"commands-closed">[] {
  const whitelist = settings.get("4lw.commands.whitelist");
  if (!whitelist) return [];
  const allowed = whitelist.value
    .split(",")
    .map((word) => word.trim())
    .filter(Boolean);
  if (includesAny(allowed, ["*", "srvr", "mntr"])) return [];
  return [findingFromFiles("note", sids, [whitelist.evidence], { kind: "commands-closed", allowed })];
}
